// Counts the words under a directory, prints the most frequent ones, and writes all to /out/report/words.txt.
use std::collections::HashMap;
use std::path::Path;
use std::{env, fs, io, process, thread, time};

fn count(path: &Path, words: &mut HashMap<String, u64>) -> io::Result<()> {
    if path.is_dir() {
        return fs::read_dir(path)?.try_for_each(|entry| count(&entry?.path(), words));
    }
    for word in fs::read_to_string(path)?.split_whitespace() {
        *words.entry(word.to_lowercase()).or_default() += 1;
    }
    Ok(())
}

fn main() -> io::Result<()> {
    let start = time::Instant::now();
    thread::sleep(time::Duration::from_millis(5));
    assert!(start.elapsed().as_millis() >= 5);

    let mut words = HashMap::new();
    count(Path::new(&env::args().nth(1).expect("a directory")), &mut words)?;
    let total: u64 = words.values().sum();
    let mut sorted: Vec<_> = words.into_iter().collect();
    sorted.sort_by(|a, b| b.1.cmp(&a.1).then(a.0.cmp(&b.0)));
    for (word, count) in sorted.iter().take(5) {
        println!("{} {:.4}", word, *count as f64 / total as f64);
    }

    fs::create_dir_all("/out/scratch/deep")?;
    for i in 0..3 {
        fs::write(format!("/out/scratch/deep/{}", i), "x")?;
    }
    fs::remove_dir_all("/out/scratch")?;
    fs::create_dir("/out/report")?;
    fs::write("/out/report/words.txt", format!("{:?}", sorted))?;
    eprintln!("{}", env::var("GREETING").unwrap_or_default());
    process::exit(4)
}
