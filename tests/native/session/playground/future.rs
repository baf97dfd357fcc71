//! Tests that the look into the future shows what skipping ahead then does.

use super::*;
use playground_logic::forecast::{Forecast, HORIZON_SECS};

#[test]
fn the_future_equals_what_skipping_ahead_does() {
    let (mut gone, mut kept, mut without_quorum) = (0, 0, 0);
    for seed in 0..20 {
        let (mut session, mut rng) = (ready_session(), Rng::new(seed));
        work(&mut session, &mut rng, 10);
        for index in 0..4 {
            let lease = grant(&mut session, 5 + rng.below(20));
            stdout_of(
                &mut session,
                &format!("put /services/{index} up --lease={lease}"),
            );
            if let Some(endpoints) = pick(&mut rng, &[None, Some(""), Some(ALL_ENDPOINTS)]) {
                enter(
                    &mut session,
                    &format!("etcdctl lease keep-alive {lease} {endpoints}"),
                );
            }
        }
        if seed % 4 == 0 {
            enter(
                &mut session,
                &format!(
                    "sleep 4; etcdctl del /shop/ --prefix {ALL_ENDPOINTS}; etcdctl put late 1 {ALL_ENDPOINTS}"
                ),
            );
        }
        stdout_of(
            &mut session,
            pick(
                &mut rng,
                &[
                    "true",
                    "sim kill infra1",
                    "sim isolate infra1",
                    "sim kill infra2; sim kill infra3",
                ],
            ),
        );

        let (hash, mut forecast) = (session.hash(), Forecast::new(&session));
        assert_eq!(forecast.outlook(1), None, "nothing has been simulated yet");
        while forecast.reached() < 45 && forecast.advance() {}
        assert_eq!(session.hash(), hash, "looking changes nothing");
        for seconds in [1 + rng.below(10), 11 + rng.below(20), 45] {
            let (outlook, mut later) = (
                forecast
                    .outlook(seconds)
                    .expect("the forecast got that far"),
                session.clone(),
            );
            advance(&mut later, Micros::from_secs(seconds));
            let (keys, leases) = (keys_at(&later, 0), lease_ids(&later));
            let gone_keys: Vec<Bytes> = keys_at(&session, 0)
                .into_keys()
                .filter(|key| !keys.contains_key(key))
                .collect();
            let written = keys
                .values()
                .filter(|pair| pair.mod_revision.cast_unsigned() > model(&session, 1).revision)
                .count();
            let (mut ended, mut shown) = (lease_ids(&session), outlook.ended_leases.clone());
            ended.retain(|lease| !leases.contains(lease));
            shown.sort_unstable();
            assert_eq!(
                (
                    outlook.gone_keys,
                    shown,
                    outlook.written_keys,
                    outlook.has_quorum
                ),
                (gone_keys, ended.clone(), written, later.health().quorum),
                "seed {seed}, {seconds} s"
            );
            gone += ended.len();
            kept += leases.len();
            without_quorum += usize::from(!outlook.has_quorum);
        }
    }
    assert!(
        gone > 40 && kept > 40 && without_quorum > 3,
        "{gone} {kept} {without_quorum}"
    );
}

#[test]
fn the_future_ends_after_an_hour() {
    let config = session::script::parse_config("members=1").expect("the settings are valid");
    let mut forecast = Forecast::new(&Session::with_ready_cluster(config));
    while forecast.advance() {}
    assert!(
        forecast.outlook(HORIZON_SECS).is_some() && forecast.outlook(HORIZON_SECS + 1).is_none()
    );
}
