;; Counts the words in the files and directories that the arguments name, or in /in.
;; Prints the total, and writes /out/counts.json. A word is a run of bytes other than ASCII white space.
;;
;; Memory: 0 iovec, 8 result, 16 second result, 32 filestat, 128 texts, 512 digits,
;; 65536 file buffer, 131072 one directory entry for each level, 458752 arguments.
(module
  (import "wasi_snapshot_preview1" "args_sizes_get" (func $args_sizes_get (param i32 i32) (result i32)))
  (import "wasi_snapshot_preview1" "args_get" (func $args_get (param i32 i32) (result i32)))
  (import "wasi_snapshot_preview1" "path_open"
    (func $path_open (param i32 i32 i32 i32 i32 i64 i64 i32 i32) (result i32)))
  (import "wasi_snapshot_preview1" "path_filestat_get"
    (func $path_filestat_get (param i32 i32 i32 i32 i32) (result i32)))
  (import "wasi_snapshot_preview1" "fd_read" (func $fd_read (param i32 i32 i32 i32) (result i32)))
  (import "wasi_snapshot_preview1" "fd_readdir" (func $fd_readdir (param i32 i32 i32 i64 i32) (result i32)))
  (import "wasi_snapshot_preview1" "fd_write" (func $fd_write (param i32 i32 i32 i32) (result i32)))
  (import "wasi_snapshot_preview1" "fd_close" (func $fd_close (param i32) (result i32)))
  (import "wasi_snapshot_preview1" "proc_exit" (func $proc_exit (param i32)))

  (memory (export "memory") 7)
  (data (i32.const 128) " words\n")
  (data (i32.const 144) "counts.json")
  (data (i32.const 160) "{\"files\":")
  (data (i32.const 176) ",\"words\":")
  (data (i32.const 192) "}\n")
  (data (i32.const 208) ".")
  (data (i32.const 224) "Cannot read ")
  (data (i32.const 240) ". Name a file or a directory under /in.\n")

  (global $files (mut i64) (i64.const 0))
  (global $words (mut i64) (i64.const 0))
  ;; The path that is being counted, for the error message.
  (global $argument (mut i32) (i32.const 208))
  (global $length (mut i32) (i32.const 1))

  (func $write (param $fd i32) (param $text i32) (param $length i32)
    (i32.store (i32.const 0) (local.get $text))
    (i32.store (i32.const 4) (local.get $length))
    (if (call $fd_write (local.get $fd) (i32.const 0) (i32.const 1) (i32.const 8))
      (then (call $proc_exit (i32.const 1)))))

  (func $write_number (param $fd i32) (param $number i64)
    (local $start i32)
    (local.set $start (i32.const 544))
    (loop $digit
      (local.set $start (i32.sub (local.get $start) (i32.const 1)))
      (i64.store8 (local.get $start) (i64.add (i64.const 48) (i64.rem_u (local.get $number) (i64.const 10))))
      (local.set $number (i64.div_u (local.get $number) (i64.const 10)))
      (br_if $digit (i64.ne (local.get $number) (i64.const 0))))
    (call $write (local.get $fd) (local.get $start) (i32.sub (i32.const 544) (local.get $start))))

  (func $check (param $errno i32)
    (if (local.get $errno)
      (then
        (call $write (i32.const 2) (i32.const 224) (i32.const 12))
        (call $write (i32.const 2) (global.get $argument) (global.get $length))
        (call $write (i32.const 2) (i32.const 240) (i32.const 40))
        (call $proc_exit (i32.const 1)))))

  (func $count_file (param $fd i32)
    (local $at i32) (local $end i32) (local $byte i32) (local $in_word i32) (local $was_in_word i32)
    (global.set $files (i64.add (global.get $files) (i64.const 1)))
    (loop $buffer
      (i32.store (i32.const 0) (i32.const 65536))
      (i32.store (i32.const 4) (i32.const 65536))
      (call $check (call $fd_read (local.get $fd) (i32.const 0) (i32.const 1) (i32.const 8)))
      (if (i32.eqz (i32.load (i32.const 8))) (then (return)))
      (local.set $at (i32.const 65536))
      (local.set $end (i32.add (local.get $at) (i32.load (i32.const 8))))
      (loop $next
        (local.set $byte (i32.load8_u (local.get $at)))
        ;; White space is 9 to 13, and 32.
        (local.set $in_word
          (i32.and
            (i32.ne (local.get $byte) (i32.const 32))
            (i32.gt_u (i32.sub (local.get $byte) (i32.const 9)) (i32.const 4))))
        (if (i32.gt_u (local.get $in_word) (local.get $was_in_word))
          (then (global.set $words (i64.add (global.get $words) (i64.const 1)))))
        (local.set $was_in_word (local.get $in_word))
        (local.set $at (i32.add (local.get $at) (i32.const 1)))
        (br_if $next (i32.lt_u (local.get $at) (local.get $end))))
      (br $buffer)))

  ;; Reads one entry at a time into $entry. The first two are "." and "..".
  (func $count_directory (param $fd i32) (param $entry i32)
    (local $cookie i64) (local $seen i32)
    (loop $next
      (call $check
        (call $fd_readdir (local.get $fd) (local.get $entry) (i32.const 280) (local.get $cookie) (i32.const 8)))
      (if (i32.eqz (i32.load (i32.const 8))) (then (return)))
      (local.set $cookie (i64.load (local.get $entry)))
      (local.set $seen (i32.add (local.get $seen) (i32.const 1)))
      (if (i32.gt_u (local.get $seen) (i32.const 2))
        (then
          (call $count
            (local.get $fd)
            (i32.add (local.get $entry) (i32.const 24))
            (i32.load offset=16 (local.get $entry))
            (i32.add (local.get $entry) (i32.const 280)))))
      (br $next)))

  (func $count (param $parent i32) (param $path i32) (param $length i32) (param $entry i32)
    (local $fd i32)
    (call $check
      (call $path_filestat_get (local.get $parent) (i32.const 0) (local.get $path) (local.get $length) (i32.const 32)))
    ;; The rights are fd_read and fd_readdir.
    (call $check
      (call $path_open (local.get $parent) (i32.const 0) (local.get $path) (local.get $length)
        (i32.const 0) (i64.const 0x4002) (i64.const 0x4002) (i32.const 0) (i32.const 8)))
    (local.set $fd (i32.load (i32.const 8)))
    (if (i32.eq (i32.load8_u (i32.const 48)) (i32.const 3))
      (then (call $count_directory (local.get $fd) (local.get $entry)))
      (else (call $count_file (local.get $fd))))
    (call $check (call $fd_close (local.get $fd))))

  (func $count_input
    (call $count (i32.const 3) (i32.const 208) (i32.const 1) (i32.const 131072)))

  (func $count_argument (param $path i32)
    (global.set $argument (local.get $path))
    (global.set $length (i32.const 0))
    (loop $next
      (if (i32.load8_u (i32.add (local.get $path) (global.get $length)))
        (then
          (global.set $length (i32.add (global.get $length) (i32.const 1)))
          (br $next))))
    ;; The path is "/in" with its terminator, or begins with "/in/".
    (if (i32.eq (i32.load (local.get $path)) (i32.const 0x006e692f))
      (then (return (call $count_input))))
    (call $check (i32.ne (i32.load (local.get $path)) (i32.const 0x2f6e692f)))
    (if (i32.eq (global.get $length) (i32.const 4))
      (then (return (call $count_input))))
    (call $count
      (i32.const 3)
      (i32.add (local.get $path) (i32.const 4))
      (i32.sub (global.get $length) (i32.const 4))
      (i32.const 131072)))

  (func $write_counts
    (local $fd i32)
    ;; Creates or truncates the file, with the right fd_write.
    (if (call $path_open (i32.const 4) (i32.const 0) (i32.const 144) (i32.const 11)
          (i32.const 9) (i64.const 0x40) (i64.const 0) (i32.const 0) (i32.const 8))
      (then (call $proc_exit (i32.const 1))))
    (local.set $fd (i32.load (i32.const 8)))
    (call $write (local.get $fd) (i32.const 160) (i32.const 9))
    (call $write_number (local.get $fd) (global.get $files))
    (call $write (local.get $fd) (i32.const 176) (i32.const 9))
    (call $write_number (local.get $fd) (global.get $words))
    (call $write (local.get $fd) (i32.const 192) (i32.const 2)))

  (func (export "_start")
    (local $pointer i32) (local $texts i32)
    (call $check (call $args_sizes_get (i32.const 8) (i32.const 16)))
    (local.set $pointer (i32.const 458752))
    (local.set $texts (i32.add (local.get $pointer) (i32.shl (i32.load (i32.const 8)) (i32.const 2))))
    (if (i32.le_u (i32.load (i32.const 8)) (i32.const 1))
      (then (call $count_input))
      (else
        ;; Makes room for the pointers, the texts, and a load of four bytes at their end.
        (drop (memory.grow
          (i32.sub
            (i32.shr_u (i32.add (i32.add (local.get $texts) (i32.load (i32.const 16))) (i32.const 4)) (i32.const 16))
            (i32.const 6))))
        (call $check (call $args_get (local.get $pointer) (local.get $texts)))
        (loop $next
          (local.set $pointer (i32.add (local.get $pointer) (i32.const 4)))
          (if (i32.lt_u (local.get $pointer) (local.get $texts))
            (then
              (call $count_argument (i32.load (local.get $pointer)))
              (br $next))))))
    (call $write_counts)
    (call $write_number (i32.const 1) (global.get $words))
    (call $write (i32.const 1) (i32.const 128) (i32.const 7))))
