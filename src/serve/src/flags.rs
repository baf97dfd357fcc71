//! What the program is started with.

use std::{env, path::PathBuf};

use lexopt::{Arg, Parser, ValueExt};
use session::script;
use sim::{Config, MemberConfig, address};

pub(crate) const USAGE: &str = "\
etcdscope-serve: the members of a page at the ports that etcd has, for programs of this machine
etcdscope-serve --headless: a cluster for tests, without a browser and without data on a disk

  --page PORT       where the page is (2377)
  --files FOLDER    the page as scripts/build leaves it: ./dist, or `page` beside this program
  --published URL   where others find such a page: links to a visit lead there

  --seed N          other delays, another leader
  --world WORDS     another world, in the words of the page's address: 'members=5 release=3.5'
  --ports A,B,…     the members' ports on 127.0.0.1 (2379,22379,32379,…); 0: any that is free
  --control PORT    where lines such as `sim kill infra1` are taken (2378); 0: any that is free
  --visit FILE      when it ends, write all that happened into a file that the page opens

  curl -d 'sim kill leader' 127.0.0.1:2378     any line that the page's terminals take
  curl -d 'sim run 10m' 127.0.0.1:2378         lets ten minutes pass at once
  curl 127.0.0.1:2378/visit > visit.txt        all that happened so far
";

/// The control's port, and the page's.
const CONTROL: u16 = 2378;
const PAGE: u16 = 2377;

/// The page that is wanted.
#[derive(Debug)]
pub(crate) struct WantedPage {
    pub(crate) port: u16,
    pub(crate) folder: PathBuf,
    pub(crate) published: String,
}

/// What is wanted.
#[derive(Debug)]
pub(crate) struct Wanted {
    pub(crate) config: Config,
    /// One for each member.
    pub(crate) ports: Vec<u16>,
    pub(crate) control: u16,
    pub(crate) visit: Option<PathBuf>,
    /// None where there is none.
    pub(crate) page: Option<WantedPage>,
    /// Whether the cluster is another than the page's own.
    pub(crate) is_other: bool,
}

/// Reads the words behind the program's name; nothing is wanted where only help is.
///
/// # Errors
/// Says what is wrong with them.
pub(crate) fn read(mut words: Parser) -> Result<Option<Wanted>, lexopt::Error> {
    let (mut headless, mut control, mut visit) = (false, CONTROL, None);
    let (mut world, mut seed, mut ports) = (String::new(), None, Vec::new());
    let (mut page, mut files, mut published) = (None, None, None);
    while let Some(word) = words.next()? {
        match word {
            Arg::Long("headless") => headless = true,
            Arg::Long("seed") => seed = Some(words.value()?.parse()?),
            Arg::Long("world") => world = words.value()?.string()?,
            Arg::Long("ports") => ports = words.value()?.parse_with(list)?,
            Arg::Long("control") => control = words.value()?.parse()?,
            Arg::Long("page") => page = Some(words.value()?.parse()?),
            Arg::Long("files") => files = Some(words.value()?.into()),
            Arg::Long("published") => published = Some(words.value()?.string()?),
            Arg::Long("visit") => visit = Some(words.value()?.into()),
            Arg::Short('h') | Arg::Long("help") => return Ok(None),
            other => return Err(other.unexpected()),
        }
    }
    let speaks_of_page = page.is_some() || files.is_some() || published.is_some();
    if headless && speaks_of_page {
        return Err("--headless has no page: leave out --page, --files and --published".into());
    }
    let page = match headless {
        true => None,
        false => Some(WantedPage {
            port: page.unwrap_or(PAGE),
            folder: folder(files)?,
            published: published.unwrap_or_default(),
        }),
    };
    let is_other = !world.is_empty() || seed.is_some() || !ports.is_empty();
    // Progress is told as often as in the clusters of etcd's own tests, to those who ask for it.
    let mut config = script::config(&format!("release=3.7 watch-progress=200000 {world}"))?;
    if config.kubeadm {
        return Err("--world: a control plane speaks TLS, and this program doesn't".into());
    }
    config.seed = seed.unwrap_or(config.seed);
    let members = &config.members;
    if ports.is_empty() {
        let usual =
            |member: &MemberConfig| address(&member.client_url).rsplit(':').next()?.parse().ok();
        ports = members.iter().filter_map(usual).collect();
    }
    if ports.len() != members.len() {
        let (named, members) = (ports.len(), members.len());
        return Err(format!("--ports: {named} for {members} members").into());
    }
    Ok(Some(Wanted {
        config,
        ports,
        control,
        visit,
        page,
        is_other,
    }))
}

/// Where the page's files are.
fn folder(named: Option<PathBuf>) -> Result<PathBuf, String> {
    let program = env::current_exe().ok();
    let beside = program.and_then(|program| Some(program.parent()?.join("page")));
    let mut known = match named {
        Some(named) => vec![named],
        None => vec![PathBuf::from("dist")],
    };
    known.extend(beside);
    let found = known
        .into_iter()
        .find(|folder| folder.join("index.html").exists());
    found.ok_or_else(|| {
        "there is no page here: `scripts/build` makes one, --files names its folder, \
         and --headless does without"
            .to_owned()
    })
}

fn list(text: &str) -> Result<Vec<u16>, String> {
    let ports = text.split(',').map(|port| port.trim().parse());
    let ports: Result<_, _> = ports.collect();
    ports.map_err(|_| "a list of ports is 2379,22379,32379".to_owned())
}
