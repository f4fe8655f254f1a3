#bash
a=(1 2 3); echo ${#a[@]} ${a[1]} "${a[@]}"; a+=(4); echo ${a[-1]} ${a[@]:1:2}; for x in "${a[@]}"; do echo -n $x,; done; echo
----
#bash
declare -A m=([x]=1 [y]=2); echo ${m[x]} ${m[y]}
----
x=abc; case $x in a*) echo one;; esac; case "$x" in [b-z]*) echo no;; *c) echo c;; esac
----
cat <<-EOF
	a
	 b
	EOF
----
printf '%s\n' a b c | while read -r x; do echo "<$x>"; done
----
printf 'a=1\nb=2\n' > f; while IFS='=' read -r k v; do echo "$k is $v"; done < f
----
n=0; printf 'a\nb\n' | while read -r x; do n=$((n+1)); done; echo $n
----
printf 'a\nb\n' > f; n=0; while read -r x; do n=$((n+1)); done < f; echo $n
----
echo err >&2; echo out 1>&2; (echo a; echo b >&2) 2>/dev/null
----
{ echo a; echo b >&2; } 2>&1 | sort
----
exec 3> f; echo hi >&3; exec 3>&-; cat f
----
exec > f; echo hidden; exec >&2; 
----
f() { echo "$# $1 $2"; shift; echo "$@"; }; f a b c; set -- x y z; echo $#; shift 2; echo $1; echo "$*"
----
IFS=,; set -- a b c; echo "$*"; x=1,2,3; for i in $x; do echo $i; done
----
x='a b  c'; for i in $x; do echo $i; done; for i in "$x"; do echo "$i"; done
----
set -- a 'b c'; for i; do echo "$i"; done; for i in "$@" z; do echo "$i"; done
----
trap 'echo bye' EXIT; echo hi; exit 3
----
trap 'echo bye; exit 4' EXIT; false
----
set -e; trap 'echo bye $?' EXIT; false; echo no
----
(trap 'echo sub' EXIT; echo in); echo out
----
f() { local x=1; y=2; echo $x$y; }; x=9; f; echo $x $y
----
x=$(printf 'a\n\n\n'); echo "[$x]"; echo "$(echo 'a  b')" $(echo 'a  b')
----
echo ${x:-d} ${x=e} $x ${x:+f} ${#x}; unset x; echo "${x-}" ${x+set}.
----
p=/a/b/c.tar.gz; echo ${p##*/} ${p%/*} ${p%%.*} ${p#*.} ${p%.*}
----
echo $((1+2*3)) $((10/3)) $((10%3)) $((2>1)) $((1&&0)) $((~1)) $((1<<4)); i=5; i=$((i+1)); echo $i; echo $((i>5?1:2)) $((0x10)) $((010))
----
#bash
((i=5)); ((i++)); echo $i; ((i+=2)); echo $i; let i=i*2; echo $i; ((0)) || echo zero; for ((j=0;j<3;j++)); do echo -n $j; done; echo
----
#bash
echo $((2**10)) {a,b}{1,2} {1..5} {01..03}
----
#bash
x=mysql-2; [[ $x =~ -([0-9]+)$ ]] && echo ${BASH_REMATCH[1]}; [[ $x =~ ^z ]] || echo no; r='^(my)(.*)$'; [[ $x =~ $r ]]; echo ${BASH_REMATCH[2]}
----
#bash
x="a.b"; echo ${x//./-} ${x/a/} ${x^^} ${x^} ${x:1} ${x:0:1} ${x: -1}; y=ABC; echo ${y,,} ${y,}
----
#bash
v=x; x=7; echo ${!v}; set -- a b; echo ${!#} ${@: -1}
----
#bash
read -r a b <<< "1 2 3"; echo "$a|$b"; IFS=: read -ra parts <<< "x:y:z"; echo ${#parts[@]} ${parts[1]}
----
#bash
mapfile -t l < <(printf 'a\nb\n'); echo ${#l[@]} ${l[1]}
----
#bash
printf 'a\nb\n' > f; mapfile -t l < f; echo ${#l[@]} ${l[1]}; readarray -t m < f; echo ${m[0]}
----
#bash
printf -v x '%03d' 7; echo $x; echo -e 'a\tb'; echo $'a\nb'
----
printf '%s-%s\n' a b c; printf '%d%%\n' 5; printf '%5s|%-5s|%05d\n' a b 42; printf 'no newline'
----
while :; do i=$((i+1)); [ $i -ge 3 ] && break; done; echo $i; until [ $i -eq 0 ]; do i=$((i-1)); done; echo $i
----
for i in 1 2 3; do for j in a b; do [ $j = b ] && continue 2; echo $i$j; done; done
----
if [ -z "$UNSET" -a 1 -eq 1 ]; then echo both; fi; if [ ! -f nofile ] || [ -d / ]; then echo ok; fi
----
[ 1 -eq 1 -o 2 -eq 3 ] && echo or; [ "a" \< "b" ] && echo less; test -n "" || echo empty
----
f() { return 3; }; f; echo $?; f || echo failed $?; if ! f; then echo neg; fi; ! f; echo $?
----
set -e; f() { false; echo still; }; f || echo no; if f; then echo yes; fi; f; echo never
----
set -e; x=$(false); echo never
----
set -e; echo $(false); local_test() { local x=$(false); echo after; }; local_test
----
set -e; (false; echo a); echo b
----
set -e; (false; echo a) || true; echo b
----
set -e; { false; echo a; } || true; echo b
----
set -e; false | true; echo b; ! true; echo c; true && false; echo d
----
set -e; for i in 1 2; do false && true; echo $i; done; while false; do :; done; echo e
----
#bash
set -eo pipefail; false | true; echo never
----
#bash
set -euo pipefail; x=$(false | cat) || echo caught; echo ${PIPESTATUS[0]}; true | false | true || echo "${PIPESTATUS[@]}"
----
set -u; (echo $x); echo after $?
----
eval 'x=1; echo $x'; eval "echo \$x"; c='echo a b'; $c; eval "$c"
----
sh -c 'exit 7'; echo $?; sh -ec 'false; echo no'; echo $?
----
sh <<'EOF'
echo from stdin $((1+1))
exit 3
EOF
echo $?
----
echo 'echo sourced $1; V=3' > lib.sh; . ./lib.sh; echo $V
----
echo 'return 4; echo no' > lib.sh; . ./lib.sh; echo $?
----
[ -e f ] || echo no; touch f; [ -e f ] && echo yes; [ -s f ] || echo empty; mkdir -p a/b; [ -d a/b ] && echo dir; ls a; rm -rf a; [ -d a ] || echo gone
----
echo x > a.txt; echo y > b.txt; for f in *.txt; do echo $f; done; ls *.txt | wc -l; echo *.none; cat *.txt
----
cd /tmp; pwd; cd /; echo $PWD $OLDPWD
----
hostname=db-3; ordinal=${hostname##*-}; if [ "$ordinal" = "0" ]; then echo first; else echo replica of $((ordinal - 1)); fi
----
basename /a/b.txt .txt; dirname /a/b.txt; basename /a/b
----
echo "3 1 2" | tr ' ' '\n' | sort -n | head -1; seq 3; seq 2 4; expr 1 + 2
----
true & wait; echo $?; (exit 3) & wait $!; echo $?
----
sleep 0 && echo slept; { sleep 0; echo bg; } & wait; echo end
----
while getopts "ab:" o; do case $o in a) echo A;; b) echo "B $OPTARG";; esac; done
----
set -- -a -b x y; while getopts "ab:" o; do case $o in a) echo A;; b) echo "B $OPTARG";; esac; done; shift $((OPTIND-1)); echo $1
----
set -- --x=1 -v; while [ $# -gt 0 ]; do case "$1" in --*=*) echo ${1#*=};; -v) echo verbose;; esac; shift; done
----
grep -q x <<EOF && echo found || echo missing
a x b
EOF
----
echo abc > f; grep -q b f && echo y; grep z f || echo n; grep -c . f; if grep -E 'a|z' f; then :; fi; grep -v a f; echo $?
----
#bash
function g { echo g; }; g; [[ a == a && ( b == c || 1 -lt 2 ) ]] && echo yes; [[ ! -e nofile ]] && echo ok; [[ "a b" == a* ]] && echo glob; [[ abc == "a*" ]] || echo lit
----
#bash
echo hi &> f; cat f; echo a |& cat; echo $(< f)
----
#bash
x=5; while ((x > 3)); do echo $((x--)); done; echo $x; (( x == 3 )) && echo three
----
#bash
trap 'echo err' ERR; false; echo after; trap - ERR; false
----
#bash
set -E; f() { false; }; trap 'echo "line failed"' ERR; f; echo z
----
exit
----
false; exit
----
exit 256; 
----
a=1 ; { a=2; }; ( a=3 ); echo $a; a=4 | true; echo $a
----
if false; then :; fi; echo $?; case x in y) ;; esac; echo $?; for i in; do :; done; echo $?
----
x=`echo \`echo nested\``; echo $x; echo "$(echo "$(echo deep)")"
----
echo one; echo two # comment
# echo three
echo a#b
----
[ ]; echo $?; [ x ; echo $?
----
[ a -eq 1 ] 2>/dev/null; echo $?
----
if [ $x = y ] 2>/dev/null; then echo a; else echo b; fi
----
set -e; if [ $x = y ] 2>/dev/null; then echo a; else echo b; fi; [ $x = y ] 2>/dev/null || echo c
----
#bash
mapfile -t l < <(printf 'a\nb\n'); echo ${#l[@]} ${l[1]}; while read -r x; do echo "<$x>"; done < <(echo a; echo b)
----
exec 3> f; echo hi >&3; exec 3>&-; cat f; exec 4>>f; echo ho >&4; cat f
----
#bash
trap 'echo err' ERR; false; echo after; trap - ERR; false
----
#bash
set -E; f() { false; }; trap 'echo "line failed"' ERR; f; echo z
----
#bash
f() { false; }; trap 'echo "line failed $?"' ERR; f; echo z; (false); false || true; set -e; false; echo never
----
#bash
trap 'echo "failed"; exit 9' ERR; trap 'echo bye $?' EXIT; true; false; echo never
----
#bash
shopt -s nullglob; for f in *.none; do echo $f; done; echo done
----
printf 'b 2\na 1\nc 10\n' | sort -k2 -n | tail -1; printf 'b\na\nb\n' | sort -u; printf '1\n10\n2\n' | sort -rn; printf 'a\na\nb\n' | uniq
----
printf 'a\nb\nc\n' > f; head -2 f; tail -1 f; head -n 1 f; tail -n +2 f; head -c 3 f; wc -l < f; cat f | wc -l; tail -n1 f; head -n -1 f
----
x=$(echo "a-b-c" | awk -F- '{print $NF}'); echo $x; echo "a b" | awk '{print $2, $1}'; printf 'a 1\nb 2\n' | awk 'NR==2{print $1}'
----
echo db-12 | tr -d 'a-z-'; echo "a  b" | tr -s ' '; echo abc | tr 'a-c' 'A-C'; echo x | tr '[:lower:]' '[:upper:]'
----
dirname a; dirname /; dirname /a/; basename /a/b/; basename a.sh .sh; dirname a/b/c
----
seq 1 2 7; seq 3 -1 1; expr 7 / 2; expr 3 - 3; echo $?
----
echo a | tee f g; cat f g; echo b | tee -a f >/dev/null; cat f; touch h; ls; [ -f h ] && echo yes
----
read -p 'x? ' a <<E
v w
E
echo $a; read -r a b < f || echo none
----
cat <<E | while read x y; do echo "$y $x"; done
1 2
3 4
E
----
set -- -ab x -- c d; while getopts 'ab:c' o; do echo "$o ${OPTARG-}"; done; echo $OPTIND; shift $((OPTIND-1)); echo $*
----
mkdir d; cd d; pwd | grep -c d; cd ..; cd - >/dev/null && basename $PWD
----
x=1; f() { x=2; return 5; }; f && echo no; echo $x $?; y=$(f; echo $?); echo $y
----
wait; sleep 0 & p=$!; wait $p && echo ok; (exit 4) & if wait $!; then echo a; else echo b$?; fi
----
i=0; while [ $i -lt 3 ]; do i=$((i+1)); if [ $i -eq 2 ]; then continue; fi; echo $i; done; until false; do break; done; echo e
----
a="x y"; set -- $a; echo $#; set -- "$a"; echo $#; b='*'; echo "$b"; [ "$b" = "*" ] && echo star
----
case "a b" in "a b"|c) echo 1;; esac; case ab in a?) echo 2;; esac; case "" in "") echo 3;; esac; case x in [!a-c]) echo 4;; esac; case -h in -h|--help) echo 5;; esac
----
if ! { false || false; }; then echo neg; fi; { echo a; echo b; } > f; wc -l < f; (cd /; pwd); ! false && echo t
----
test 1 = 1 -a 2 = 2 && echo and; [ -n "a" ] && [ -z "" ] && echo yes; [ "x" != "y" ] && echo ne; [ 010 -eq 10 ] && echo dec
----
echo x > f; gzip f; gzip -t f.gz && echo whole; ls; gunzip f.gz; cat f; gzip -t f || echo plain; gzip -k f; ls; gzip f </dev/null; echo $?
----
printf 'a b\nc\n' | xargs -I{} echo "<{}>"; printf 'a b c' | xargs -n 2 echo; printf '' | xargs -r echo no; printf '' | xargs echo none
----
mkdir d; rm d; echo $?; rm -r d; rm f; echo $?; rm -f f; echo $?; cp f g; echo $?; ls f; echo $?
----
mkdir -p d/e; echo 1 > d/a; echo 2 > d/e/b; cp d x; echo $?; cp -r d x; find x -type f | sort; find d -mindepth 1 -maxdepth 1 | sort; find d -name a -delete; find d -type f; find . -size +0 -name b | sort
----
touch -d @0 a; touch -d 1999-02-03 b; touch c; ls -t; find . -type f -newer a | sort; [ c -nt a ] && echo newer; find . -type f -mtime +7 | sort
----
date -d '2024-03-01 -1 day' +%F; date -d '2024-01-31 12:30' '+%H.%M %j %-d %a %b'; date -d @86400 -u +%F; date -d 'no such day' +%F; echo $?
----
printf 'a b\nc\n' > f; wc -l < f; wc -w f; wc f | tr -s ' '
----
mkdir d; echo a > d/a; echo b > d/b; tar czf x.tgz d; rm -r d; tar xzf x.tgz; cat d/a d/b
----
mkdir -p d/e n; echo a > d/e/a; tar -C d -czf x.tgz .; tar -xzf x.tgz -C n; cat n/e/a; tar tzf x.tgz | sort
----
mkdir d; echo a > d/a; tar cf - d | gzip > x.tgz; rm -r d; zcat x.tgz | tar x; cat d/a; tar xzf - < x.tgz; ls d
----
mkdir d n; echo a > d/a; echo b > d/b; tar -czf x.tgz --exclude=b -C d a b; tar xzf x.tgz -C n; ls n
----
tar czf x.tgz none 2>/dev/null; echo $?; tar xzf none.tgz 2>/dev/null; echo $?; echo text > t; tar xf t 2>/dev/null; echo $?
----
mkdir -p d/e n; echo a > d/e/a; tar cvzf x.tgz d | sort; tar xf x.tgz --strip-components=1 -C n; ls n; tar xzOf x.tgz d/e/a; tar xzf x.tgz gone 2>/dev/null; echo $?
----
mkdir d; echo a > d/a; tar czf x.tgz --remove-files d; ls; tar xzf x.tgz -C none 2>/dev/null; echo $?
----
#bash
unset P; echo secret > f; F=f; P="${P:-$(< "$F")}"; echo "$P"; export Q="$(<f)"; echo "$Q"
----
#bash
echo a > f; F=f; if [[ -f "${F:-}" ]]; then export P="$(< "${F}")"; unset F; fi; echo "$P ${F-gone}"
----
#bash
echo a > f; P_FILE=f; for v in P; do n="${v}_FILE"; if [[ -n "${!n:-}" && -r "${!n:-}" ]]; then export "${v}=$(< "${!n}")"; unset "${n}"; fi; done; echo "$P"
----
#bash
read -r -a all <<< "$(tr ',;' ' ' <<< "a,b;c")"; echo "${#all[@]} ${all[1]}"; flags=(); flags+=("--x" "y z"); printf '%s|' "${flags[@]}"
----
#bash
set -o errexit; set -o nounset; exec 3>&1; exec 1>/dev/null; echo no; echo yes 1>&3
----
#bash
x=$(< missing); echo "$? [$x]"
----
cat() { echo mine; command cat "$@" || command -p cat "$@"; }; echo a > f; cat f; echo b | cat; echo c | { command cat; }
----
#bash
cd() { builtin cd "$@" && echo there; }; mkdir d; cd d; echo() { builtin echo "[$*]"; }; echo a; builtin cat 2>/dev/null; echo $?
----
cat() { echo mine; }; echo a > f; env cat f; timeout 5 cat f; nice cat f; echo f | xargs cat; sh -c 'cat f'; find f -exec cat {} \; ; exec cat f
----
timeout() { shift; "$@"; }; f() { echo f; }; timeout 5 f; command -v f; command -v cd; command -pv echo; command eval f
----
env A=1 B=2 sh -c 'echo $A$B'
----
#bash
f() { echo "f $1"; }; cat() { echo mine; }; export -f f; echo a | xargs bash -c 'f $0; echo b | cat'
