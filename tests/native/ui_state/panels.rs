//! Which of the Workbench's panels are visible.

use ui_base::command::{PanelId, PanelLayout, WindowShape};

#[test]
fn every_panel_is_visible_or_one_tap_away_in_any_layout() {
    for shape in WindowShape::ALL {
        for before in PanelId::ALL {
            for large in [false, true] {
                for stored in ["side inspector time", "middle "] {
                    let panels = PanelLayout {
                        selected: Some(before),
                        is_maximized: large,
                        ..PanelLayout::from_storage_string(stored)
                    };
                    for panel in PanelId::ALL {
                        let is_visible = panels.visible_panels(shape).contains(&panel);
                        let tapped = panels.after_tap(panel, shape);
                        let tapped = tapped.visible_panels(shape).contains(&panel);
                        assert!(
                            is_visible || tapped,
                            "{shape:?} {panels:?}: no way to {panel:?}"
                        );
                    }
                }
            }
        }
    }
}

#[test]
fn spacious_window_opens_with_three_panels_and_remembers_the_others() {
    use PanelId::{Cluster, Inspector, Lesson, Log, Terminal, Timeline};
    for shape in [WindowShape::Low, WindowShape::Wide] {
        let start = PanelLayout::default();
        assert_eq!(start.visible_panels(shape), [Cluster, Terminal, Inspector]);
        let all = [Log, Lesson, Timeline]
            .into_iter()
            .fold(start, |panels, panel| panels.toggle(panel, shape));
        assert_eq!(all.visible_panels(shape), PanelId::ALL);
        let stored = PanelLayout::from_storage_string(&all.toggle(Log, shape).to_storage_string());
        assert_eq!(
            stored.visible_panels(shape),
            [Cluster, Terminal, Inspector, Timeline]
        );
    }
}

#[test]
fn tapping_a_visible_panel_maximizes_it_and_tapping_again_restores_all() {
    let shape = WindowShape::Wide;
    let large = PanelLayout::default().after_tap(PanelId::Cluster, shape);
    assert_eq!(
        large.visible_panels(shape),
        [PanelId::Cluster, PanelId::Log]
    );
    let log = large.after_tap(PanelId::Log, shape);
    assert_eq!(log.visible_panels(shape), [PanelId::Log]);
    let all = large.after_tap(PanelId::Cluster, shape);
    assert_eq!(
        all.visible_panels(shape),
        PanelLayout::default().visible_panels(shape)
    );
    let folded = PanelLayout::from_storage_string("inspector log ");
    assert_eq!(
        PanelLayout::from_storage_string(&folded.to_storage_string()),
        folded
    );
    assert!(!folded.visible_panels(shape).contains(&PanelId::Inspector));
    let back = folded.after_tap(PanelId::Inspector, shape);
    assert!(back.visible_panels(shape).contains(&PanelId::Inspector));
}
