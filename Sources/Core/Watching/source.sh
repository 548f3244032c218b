#!/bin/sh
# Brings what `watch` reads. Each line of its answer begins with what it is: see Approval.swift.
#
#   fetch URL BRANCH COMMITTERS    into this folder. With COMMITTERS, only what one of them has signed
#   commits APPROVERS              approvals in the commits of this folder
#   files APPROVERS FOLDER         approvals in signed files
set -u
export LC_ALL=C GIT_TERMINAL_PROMPT=0
signers=

# Nothing in a repository runs here, or leads out of it. Signatures count in OpenSSH's format alone.
own_git() {
    timeout 100 git --git-dir=.git --work-tree=. -c core.symlinks=false -c core.hooksPath=/dev/null \
        -c gc.autoDetach=false -c gpg.openpgp.program=false -c gpg.x509.program=false \
        -c "gpg.ssh.allowedSignersFile=$signers" "$@"
}

try() { # WHAT COMMAND…
    what=$1
    shift
    said=$("$@" 2>&1) && return
    # An address may have a password.
    said=$(printf %s "$said" | sed 's,://[^/ ]*@,://,g' | head -n 2 | tr '\n' ' ')
    printf 'problem %s\n' "$what${said:+: $said}"
    return 1
}

newest() { # URL BRANCH
    try "the repository could not be fetched" \
        own_git fetch -q --no-tags -- "$1" "+refs/heads/$2:refs/fetched" || return
    commit=$(own_git rev-parse --short=12 refs/fetched)
    if [ "$signers" ]; then
        try "commit $commit is not signed by one of the committers" own_git verify-commit refs/fetched || return
        # An older commit has a good signature, too.
        ! own_git rev-parse -q --verify refs/taken >/dev/null ||
            try "commit $commit does not follow the one before. If that is meant, delete $PWD" \
                own_git merge-base --is-ancestor refs/taken refs/fetched || return
    fi
    try "commit $commit could not be noted" own_git update-ref refs/taken refs/fetched
}

fetch() { # URL BRANCH COMMITTERS
    signers=$3
    try "no repository could be made" git init -q . || return
    # Nobody else works here, so they are left of one that was killed.
    find .git -name '*.lock' -delete
    newest "$1" "$2"
    own_git rev-parse -q --verify refs/taken >/dev/null &&
        try "the files could not be written" own_git checkout -q -f --detach refs/taken &&
        try "old files could not be removed" own_git clean -qdfx && echo whole
}

commits() { # APPROVERS
    signers=$1
    for commit in $(own_git log -n 1000 --since=8.days --grep '^Approve: ' --format=%H refs/taken 2>/dev/null); do
        if ! own_git verify-commit "$commit" 2>/dev/null; then
            printf 'note commit %.12s is not signed by one of the approvers\n' "$commit"
            continue
        fi
        own_git log -1 --format='%GS%n%cI%n%B' "$commit" |
            awk 'NR == 1 { who = $1 } NR == 2 { time = $1 } NR > 2 && /^Approve: / { print "approval", who, $2, $3, time }'
    done
}

files() { # APPROVERS FOLDER
    for signature in "$2"/*.sig; do
        file=${signature%.sig}
        [ -f "$file" ] && [ -n "$(find "$signature" -mtime -8)" ] || continue
        # Read once: what is checked is what counts.
        text=$(head -c 4096 "$file" && echo .)
        who=$(ssh-keygen -Y find-principals -f "$1" -s "$signature" 2>/dev/null | head -n 1)
        if printf %s "${text%.}" | ssh-keygen -Y verify -f "$1" -I "$who" -n matriarch -s "$signature" >/dev/null 2>&1; then
            printf %s "${text%.}" | WHO=$who awk 'NF { print "approval", ENVIRON["WHO"], $0 }'
        else
            printf 'note %s is not signed by one of the approvers\n' "$(printf %s "${file##*/}" | tr -c '[:graph:]' '?')"
        fi
    done
}

"$@"
exit 0
