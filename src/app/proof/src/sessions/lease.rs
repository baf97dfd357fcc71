//! Leases: granted, attached, kept alive, revoked, run out.

use super::text::SessionText;

/// One or two lines about leases.
pub(super) fn step(tale: &mut SessionText) {
    if tale.known.leases.is_empty() || tale.dice.percent(15) {
        return grant(tale);
    }
    match tale.dice.below(24) {
        0..5 => attach(tale),
        5..8 => tale.any(&["lease timetolive %L", "lease timetolive%j %L --keys"]),
        8..11 => tale.any(&["lease list%j", "lease list", "lease list -w fields"]),
        11..13 => tale.any(&["lease keep-alive --once %L", "lease keep-alive%j %L --once"]),
        13..16 => {
            tale.known.revision += 1;
            tale.any(&["lease revoke %L", "lease revoke%j %L"]);
        }
        16 => keep_alive(tale),
        17 => run_out(tale),
        18..20 => tale.ctl("get%j --prefix ''"),
        _ => wrong(tale),
    }
}

/// A lease with an id of chance, or of choice.
fn grant(tale: &mut SessionText) {
    // Each lives longer than the one before, for leases are listed by their end.
    let seconds = 100 * (1 + tale.known.leases.len() + tale.known.granted);
    if tale.dice.percent(30) && tale.known.first_answers() {
        let (decimal, hex) = tale
            .dice
            .one(&[("77", "4d"), ("78", "4e"), ("4660", "1234")]);
        tale.run(&format!(
            "curl /v3/lease/grant -d '{{\"TTL\":{seconds},\"ID\":{decimal}}}'"
        ));
        tale.known.leases.push(hex.to_owned());
        return;
    }
    let name = format!("L{}", tale.known.granted);
    tale.known.granted += 1;
    tale.known.marked = true;
    if tale.dice.percent(20) {
        tale.surely(&format!("lease grant -w json {seconds}"));
        tale.direct(&format!("capture-hex {name} \"ID\":(\\d+)"));
    } else {
        tale.surely(&format!("lease grant {seconds}"));
        tale.direct(&format!("capture {name} lease (\\w+) granted"));
    }
    tale.known.leases.push(format!("${name}"));
}

fn attach(tale: &mut SessionText) {
    tale.known.revision += 1;
    tale.any(&[
        "put --lease=%L %k %v",
        "put --lease=%L %k %v",
        "put %k %v --lease %L%j",
    ]);
}

/// A lease kept alive in the background, which hears of its end a third of its life later.
fn keep_alive(tale: &mut SessionText) {
    let lease = tale.known.leases[tale.dice.below(tale.known.leases.len())].clone();
    if !lease.starts_with('$') || tale.known.guarded {
        return;
    }
    let line = tale.line(&format!("lease keep-alive {lease}"));
    let job = tale.start(&line);
    tale.direct("settle 0.3");
    tale.ctl(&format!("lease revoke {lease}"));
    tale.direct(&format!("int {job}"));
    tale.known.leases.retain(|known| *known != lease);
}

/// The shortest life there is: two seconds, and half a second until it is looked at.
fn run_out(tale: &mut SessionText) {
    if tale.known.expired {
        return;
    }
    tale.known.expired = true;
    tale.surely("lease grant 1");
    tale.direct("capture X lease (\\w+) granted");
    tale.surely("put gone soon --lease=$X");
    tale.surely("get gone");
    tale.direct("sleep 4");
    tale.any(&[
        "get gone%j",
        "lease timetolive $X",
        "lease timetolive $X --keys%j",
    ]);
    tale.any(&["lease list", "lease revoke $X", "put gone back --lease=$X"]);
    tale.known.revision += 2;
    tale.known.marked = true;
}

fn wrong(tale: &mut SessionText) {
    tale.any(&[
        "lease grant",
        "lease grant x",
        "lease grant 10 20",
        "lease grant 9000000001",
        "lease revoke",
        "lease revoke %L %L",
        "lease revoke 0x4d",
        "lease timetolive",
        "lease timetolive zz",
        "lease keep-alive",
        "lease keep-alive --once %L %L",
        "lease list x",
        "lease",
        "lease renew %L",
        "lease revoke 12345678901234567",
        "lease timetolive -w table %L",
        "lease grant 10 -w yaml",
    ]);
}
