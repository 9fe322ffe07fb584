# Runs with any POSIX shell, and goes on whatever happens to the node's process.
#
#   supervisor.sh run FOLDER      runs the container of that folder, keeps its log, and writes down how it ended
#   supervisor.sh once FOLDER     runs it without a log; a line of input kills it, and the end of input removes it
#   supervisor.sh watch FOLDER    looks after the fences of all containers below that folder
#   supervisor.sh hold CGROUP     leaves a sleeping process in that cgroup, which keeps a scope of systemd active
#
# A container's folder has, from the node: config.json; links 0, 1, ... to its layers, `upper` and `work` to its own files,
# `log` to the folder of its log, `freezer` and `memory` to its control groups, and `fence` to its fence, if it has one.
# A link `net` leads to a network namespace that runc inherits, because its configuration names none.
# A container in a user namespace also has `stage` for its mounts, and a link `root-mount` to where its root goes.
# With SELinux, `file-label` has the label of its files, and $LAUNCHER keeps programs in the domain of the node.
# From here it has `supervisor` with this process, `pid` once the program runs, and `ended` afterwards: exit code, and programs killed for their memory.
LC_ALL=C
export LC_ALL
# How often fences are looked at, and renewed ones noticed: hundredths of a second.
look_every=100
read -r boot </proc/sys/kernel/random/boot_id

# Freezes a container, so that nothing in it does anything from now on, then kills it.
end() {
    : >"$1/fenced"
    if [ -e "$1/freezer/freezer.state" ]; then
        echo FROZEN >"$1/freezer/freezer.state"
    else
        echo 1 >"$1/freezer/cgroup.freeze"
        [ ! -e "$1/freezer/cgroup.kill" ] || echo 1 >"$1/freezer/cgroup.kill"
    fi
    while read -r process; do
        kill -9 "$process"
    done <"$1/freezer/cgroup.procs"
    if [ -e "$1/freezer/freezer.state" ]; then
        # Killed but frozen processes end when they thaw, before they do anything else.
        echo THAWED >"$1/freezer/freezer.state"
    fi
}

# Looks at the fence of a container; says in `left` when to look again.
look() {
    first= second= whence=
    read -r first second whence <"$1/fence"
    read -r now rest </proc/uptime
    if [ "$first" != "$second" ]; then
        # It is being written.
        left=1
    elif [ "$whence" = "$boot" ] && [ $((first - ${now%.*}${now#*.})) -gt 0 ]; then
        left=$((first - ${now%.*}${now#*.}))
    else
        end "$1"
        left=5
    fi
} 2>/dev/null

nap() {
    if [ "$1" -ge 100 ]; then
        sleep 1
    elif [ "$1" -ge 10 ]; then
        sleep "0.$1" 2>/dev/null || sleep 1
    else
        sleep "0.0$1" 2>/dev/null || sleep 1
    fi
}

# The container's own guard, should the node's watchdog be dead, too.
guard() {
    while [ -e fence ] || [ -L fence ]; do
        look .
        nap "$left"
    done
}

# Appends to the log what comes in, and puts full files aside. If the disk is full, what comes is dropped, and the
# program goes on.
keep() {
    reads=256
    while :; do
        if said=$(dd bs=4096 count=$reads 2>&1 >>log/log); then
            # "3+61 records in": whole and partial ones. Before it there may be a warning.
            said=${said%% records in*}
            said=${said##*[!0-9+]}
            [ $((${said%+*} + ${said#*+})) -eq $reads ] || break
            [ "$(wc -c <log/log)" -ge "$LOG_BYTES" ] || continue
            i=$((LOG_FILES - 1))
            while [ $i -gt 1 ]; do
                [ ! -e log/log.$((i - 1)) ] || mv -f log/log.$((i - 1)) log/log.$i
                i=$((i - 1))
            done
            if [ "$LOG_FILES" -gt 1 ]; then mv -f log/log log/log.1; else rm -f log/log; fi
        else
            [ "$(head -c 65536 | wc -c)" -gt 0 ] || break
        fi
    done
}

# Away from the node's service: whoever ends that must not end what keeps its containers.
away() {
    for group in $SERVICE_GROUPS; do
        [ -d "$group" ] || mkdir -p "$group"
        echo $$ >"$group/cgroup.procs"
    done
} 2>/dev/null

# The mount option that gives all files the container's label. The quotes protect the comma between its categories.
context() {
    [ ! -s file-label ] || printf ',context="%s"' "$(cat file-label)"
}

# Lets the node add the ID-mapped mounts: it waits for a line, and sends one when it is done.
stage() {
    $LAUNCHER mount -t tmpfs -o mode=755,size=64k stage stage &&
        mkdir stage/sys &&
        $enter $LAUNCHER mount -t sysfs -o ro,nosuid,nodev,noexec sysfs stage/sys &&
        echo && read -r line
} 2>runc.log

run() {
    cd "$1" || exit 1
    echo $$ >supervisor
    enter=
    [ ! -L net ] || enter="nsenter --net=net"
    root=root
    if [ -d stage ]; then
        stage || exit 1
        exec </dev/null >/dev/null
        root=root-mount
    fi
    # Both wait for the kernel, so they overlap.
    $LAUNCHER mount -t overlay overlay -o "lowerdir=$LOWER,upperdir=upper,workdir=work$(context)" $root 2>runc.log &
    away
    if ! wait $!; then
        echo "1 0" >ended
        exit 1
    fi
    if [ -L fence ]; then
        look .
        [ ! -e fenced ] || exit 1
        guard &
        guard=$!
    fi
    input=/dev/null
    if [ -p in ]; then
        # Open at both ends, so that the program's input does not end when somebody leaves.
        input=in
        exec 4<>in
    fi
    {
        $enter $LAUNCHER "$RUNC" --root "$RUNC_ROOT" --log runc.log run --keep --pid-file pid "$ID" <$input 2>&1 4>&-
        echo $? >code
    } | keep
    read -r code <code
    killed=0
    for file in memory/memory.oom_control memory/memory.events; do
        [ ! -e $file ] || while read -r key value; do
            [ "$key" != oom_kill ] || killed=$value
        done <$file
    done
    $LAUNCHER "$RUNC" --root "$RUNC_ROOT" delete --force "$ID" 2>/dev/null
    [ -z "$guard" ] || kill "$guard"
    echo "$code $killed" >ended.new
    mv ended.new ended
}

# All that the container writes is in memory and in this mount namespace, so the kernel frees it when this script ends.
once() {
    cd "$1" || exit 1
    {
        if {
            $LAUNCHER mount -t tmpfs -o "$ROOT_OPTIONS,mode=700" tmpfs own &&
                mkdir -m 755 own/upper own/work &&
                $LAUNCHER mount -t overlay overlay -o "lowerdir=$LOWER,upperdir=upper,workdir=work$(context)" root &&
                $LAUNCHER mount -t tmpfs -o "$OUT_OPTIONS,mode=1777,nosuid,nodev$(context)" tmpfs out &&
                command -v "$RUNC" >/dev/null
        } 2>runc.log; then
            $LAUNCHER "$RUNC" --root "$RUNC_ROOT" --log runc.log run --keep --pid-file pid "$ID"
        fi
        echo $? >code
    } </dev/null &
    running=$!
    # The node sees the end of the output when `code` is written.
    exec >/dev/null 2>&1
    away
    read -r line
    # The container may still be starting, so one signal is not enough.
    while [ ! -e code ] && kill -0 $running; do
        $LAUNCHER "$RUNC" --root "$RUNC_ROOT" kill "$ID" KILL
        nap 2
    done
    read -r line
    $LAUNCHER "$RUNC" --root "$RUNC_ROOT" delete --force "$ID"
    $LAUNCHER umount -l root own out
    # A mount that stays would expose its files to rm.
    rmdir root && rm -rf "$1"
}

watch() {
    cd "$1" || exit 1
    away
    while :; do
        next=$look_every
        any=
        for folder in */; do
            [ ! -e "$folder/config.json" ] || any=yes
            if [ -L "$folder/fence" ] && [ -e "$folder/pid" ] && [ ! -e "$folder/ended" ]; then
                look "$folder"
                [ "$left" -ge $next ] || next=$left
            fi
        done
        # Without a node and without containers there is nothing to do.
        [ -n "$any" ] || kill -0 "$NODE" 2>/dev/null || exit 0
        read -r now rest </proc/uptime
        echo "$now" >beat
        nap "$next"
    done
}

hold() {
    cd / && mkdir -p "$1" && echo $$ >"$1/cgroup.procs" || exit 1
    setsid sleep 2147483647 </dev/null >/dev/null 2>&1 &
}

"$1" "$2"
