// Counts the words under a directory, prints the most frequent ones, and writes all to /out/counts.json.
// With a second argument, it also prints what differs between runs in an ordinary runtime.
package main

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"math/rand"
	"os"
	"path/filepath"
	"sort"
	"strings"
	"time"
)

func count(root string, counts map[string]int) error {
	return filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := os.ReadFile(path)
		for _, word := range strings.Fields(string(text)) {
			counts[word]++
		}
		return err
	})
}

func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func main() {
	counts := map[string]int{}
	done := make(chan error)
	go func() {
		time.Sleep(time.Millisecond)
		done <- count(os.Args[1], counts)
	}()
	check(<-done)

	var words []string
	for word := range counts {
		words = append(words, word)
	}
	if len(os.Args) > 2 {
		fmt.Println(words, time.Now().UnixNano(), rand.Int63())
	}
	sort.Strings(words)
	sort.SliceStable(words, func(a, b int) bool { return counts[words[a]] > counts[words[b]] })
	for i := 0; i < len(words) && i < 5; i++ {
		fmt.Println(words[i], counts[words[i]])
	}
	report, err := json.Marshal(counts)
	check(err)
	check(os.WriteFile("/out/counts.json", report, 0o644))
}
