//! Finds today's lesson and step for those that links and saved work name.
//!
//! Up to release f0e717eb, each text of a built-in lesson was a numbered *edition*.

/// Each lesson that no longer exists, with the lesson that has taken over its content.
pub const RETIRED_LESSONS: &[(&str, &str)] = &[
    ("balance", "discovery"),
    ("basics", "core-keys"),
    ("config", "watch"),
    ("go-connect", "core-go"),
    ("outage-locks", "lock"),
    ("quorum", "core-elections"),
    ("reads", "partition"),
    ("redis", "core-redis"),
    ("redis-feeds", "watch"),
    ("repair", "partition"),
    ("revisions", "core-revisions"),
    ("txn", "core-transactions"),
];

/// The only lesson whose steps moved between editions, and the first edition with today's order. Other lessons
/// only gained steps at their end.
const REORDERED: (&str, u32) = ("core-watches", 3);

/// Today's index of each step of the earlier order. The last step is a task.
const REORDERED_STEPS: [usize; 4] = [0, 1, 1, 4];

/// Returns the successor of a retired lesson, and any other name as it is.
pub fn current_name(name: &str) -> &str {
    let found = RETIRED_LESSONS.iter().find(|(retired, _)| *retired == name);
    found.map_or(name, |(_, successor)| successor)
}

/// Returns today's index of a step of an edition.
pub fn current_step(name: &str, edition: u32, step: usize) -> usize {
    let moved = REORDERED_STEPS.get(step).copied();
    moved
        .filter(|_| name == REORDERED.0 && edition < REORDERED.1)
        .unwrap_or(step)
}

/// Returns today's index of a task. That needs no edition, because no task has another's former place.
pub fn current_task_step(name: &str, step: usize) -> usize {
    match step == REORDERED_STEPS.len() - 1 {
        true => current_step(name, 1, step),
        false => step,
    }
}

/// Converts what a homework link assigns to `NAME` or `NAME.STEP`. A task used to be `NAME.EDITION.STEP`.
pub fn current_assignment(assigned: &str) -> String {
    match assigned.split('.').collect::<Vec<_>>()[..] {
        [name] => current_name(name).to_owned(),
        [name, edition, step] if edition.parse::<u32>().is_ok() => {
            match step
                .parse::<usize>()
                .ok()
                .and_then(|step| step.checked_sub(1))
            {
                Some(index) => format!("{name}.{}", current_task_step(name, index) + 1),
                None => assigned.to_owned(),
            }
        }
        _ => assigned.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::is_in_course;

    #[test]
    fn each_retired_lesson_leads_to_one_that_exists() {
        for (retired, successor) in RETIRED_LESSONS {
            assert!(
                !is_in_course(retired) && is_in_course(successor),
                "{retired}"
            );
        }
    }

    #[test]
    fn assignments_lead_to_todays_lesson_and_task() {
        for (old, new) in [
            ("quorum", "core-elections"),
            ("core-keys.1.4", "core-keys.4"),
            ("core-watches.2.4", "core-watches.5"),
            ("core-watches.3.5", "core-watches.5"),
            ("core-keys.1.0", "core-keys.1.0"),
        ] {
            assert_eq!([old, new].map(current_assignment), [new, new]);
        }
    }
}
