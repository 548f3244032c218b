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
        -c log.showSignature=false -c "gpg.ssh.allowedSignersFile=$signers" "$@"
}

# git checks a key's validity against the commit's date, which the signer chooses. ssh-keygen uses the current time.
key_is_valid_now() { # COMMIT
    own_git cat-file commit "$1" |
        awk '/^$/ { exit } /^[^ ]/ { inside = sub(/^gpgsig/, "") } inside { print substr($0, 2) }' >.git/signature &&
        ssh-keygen -Y find-principals -f "$signers" -s .git/signature >/dev/null 2>&1
}

# A few kilobytes of objects can describe a tree of any size.
is_small() { # COMMIT
    own_git ls-tree -r -t -l "$1" | awk '{ bytes += $4 } NR > 100000 || bytes > 1073741824 { exit 1 }'
}

try() { # WHAT COMMAND…
    what=$1
    shift
    said=$("$@" 2>&1) && return
    # An address may have a password.
    said=$(printf %s "$said" | sed 's,://[^/ ]*@,://,g' | head -n 4 | tr '\n' ' ')
    printf 'problem %s\n' "$what${said:+: $said}"
    return 1
}

newest() { # URL BRANCH
    try "the repository could not be fetched" \
        own_git fetch -q --no-tags -- "$1" "+refs/heads/$2:refs/fetched" || return
    commit=$(own_git rev-parse --short=12 refs/fetched)
    if [ "$signers" ]; then
        # An older commit has a good signature, too. And one that is signed may lie on one that is not.
        before=$(cat ../taken 2>/dev/null)
        [ -z "$before" ] || try "commit $commit is not a descendant of the last accepted commit. If this is intended, delete ${PWD%/*}/taken" \
            own_git merge-base --is-ancestor "$before" refs/fetched || return
        for each in refs/fetched ${before:+$(own_git rev-list --first-parent "$before..refs/fetched")}; do
            try "commit $(own_git rev-parse --short=12 "$each") is not signed by one of the committers${before:+. If you have reviewed it, add a signed commit and delete ${PWD%/*}/taken}" \
                own_git verify-commit "$each" || return
            [ "$(own_git rev-parse "$each")" = "$before" ] ||
                try "commit $(own_git rev-parse --short=12 "$each") is signed by a committer's key that is not currently valid" \
                    key_is_valid_now "$each" || return
        done
    fi
    try "commit $commit has more than 100,000 files or 1 GiB. Keep the manifests in a smaller repository" \
        is_small refs/fetched || return
    { own_git rev-parse refs/fetched >../taken.new && mv ../taken.new ../taken; } 2>/dev/null
    try "commit $commit could not be recorded" own_git update-ref refs/taken refs/fetched
}

fetch() { # URL BRANCH COMMITTERS
    signers=$3
    command -v git >/dev/null || { echo 'problem git is not installed: --git needs 2.34 or later' && return; }
    try "the local repository could not be created" git init -q . || { rm -rf .git && return; }
    # Nobody else works here, so they are left of one that was killed.
    find .git -name '*.lock' -delete
    # The repository's own attributes could start filters from the user's configuration.
    mkdir -p .git/info && echo '* -filter' >.git/info/attributes
    newest "$1" "$2"
    own_git rev-parse -q --verify refs/taken >/dev/null &&
        try "the files could not be written" own_git checkout -q -f --detach refs/taken &&
        try "old files could not be removed" own_git clean -qdfx && echo whole && return
    # It may be damaged. The next round makes another.
    rm -rf .git
}

# Only a commit that says nothing else, as it was made: whoever squashes or rebases signs others' words.
commits() { # APPROVERS
    signers=$1 approved=
    # The newest first. A refusal is no news once its cluster has a later approval.
    own_git log -n 1000 --grep '^Approve: ' --grep '^Withdraw: ' --format='%H %at %ct %s' refs/taken 2>/dev/null |
        awk -v since=$(($(date +%s) - 7 * 86400)) '$3 <= since { next }
            $4 == "Approve:" { print $1, $2 == $3, $5, $6 }
            $4 == "Withdraw:" { print $1, $2 == $3, $5, "withdraw" }' |
        while read -r commit is_as_made cluster plan; do
            # A withdrawal only takes away, so it counts also after a rebase.
            if [ "$plan" != withdraw ] &&
                { [ "$is_as_made" != 1 ] || ! own_git diff --quiet "$commit^" "$commit" -- 2>/dev/null; }; then
                why='is not a valid approval, because it changes files or was rebased'
            elif own_git verify-commit "$commit" 2>/dev/null && key_is_valid_now "$commit"; then
                approved="$approved $cluster "
                own_git log -1 --format='%cI %GS' "$commit" | {
                    read -r time who _ && printf 'approval %s %s %s %s\n' "$who" "$cluster" "$plan" "$time"
                }
            else
                why='is not signed by one of the approvers'
            fi
            case $approved in *" $cluster "*) ;; *) printf 'note commit %.12s %s\n' "$commit" "$why" ;; esac
        done
}

files() { # APPROVERS FOLDER
    for signature in "$2"/*.sig; do
        file=${signature%.sig}
        if [ ! -f "$file" ] || [ ! -f "$signature" ] || [ -z "$(find "$signature" -mtime -8)" ]; then continue; fi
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
