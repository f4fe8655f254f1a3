n=2; (( n == 2 )); echo $?; (( n - 2 )); echo $?; let n-=2; echo $? $n
n=2; let "m = n + 1"; echo $m; let "m == 4"; echo $?; (( $n > 1 && "$n" < 3 ))
n=1; [[ n+1 -eq 2 ]]; echo $?; [ n -eq 1 ]; echo $?; [ "" -eq 0 ]; echo $?; [[ "" -eq 0 ]]
[ a = a -a '(' 1 -gt 2 -o -n x ')' ]; echo $?; [ ! a = b ]; echo $?; [ = ]; echo $?; [ a = a]; echo $?; test
[ \( a = b \) -o a \< b ]; echo $?; [ $none = a ]; echo $?; [ -n $none ]
[[ db-10 == *-0 ]]; echo $?; [[ ab == "a*" ]]; echo $?; [[ a < b && ! -z a ]]
[[ a.b-12 =~ ^(.*)-([0-9]+)$ ]]; echo ${BASH_REMATCH[2]}; [[ axb =~ "a.b" ]]; echo $?; [[ axb =~ a\.b ]]
case b in a) echo 1;; b) echo 2;& c) echo 3;;& *) echo 4;; esac
a=(x y); a[3]=z; a[0]+=1; a+=(w); echo ${a[0]} ${a[3]} ${a[4]}; declare -A m=([k]=1); m[l]=2; echo ${m[k]}${m[l]}
IFS=: read -r a b <<< "1::3"; echo "$a"; IFS=, read -ra l <<< "x,y"; echo ${l[1]}; mapfile -t r <<< "p q"; echo $r
printf 'a 1\nb 2\n' | while read k v; do echo $v$k; done
set -- a b c; shift; echo $#; set x; echo $1; printf -v z '%03d' 7; echo $z; exit 259
for i in 1 2; do for j in 1 2; do echo $i$j; continue 2; done; done; while :; do while :; do break 2; done; done
false; x=$(false); echo $?; set -o pipefail; false | true; echo $?
set -e; x=$(false; echo on); echo $x; echo a | grep b; echo unreached
set -e; [[ a == b ]]; echo unreached
echo -n a; echo -e 'b\tc 5%'; echo -e -n 'd\n'; echo -x; printf '%s=%s\n' a 1 b 2
basename /a/b.conf .conf; dirname /a/b/; seq 3; seq 5 -2 1; seq 1 0; expr 1 + 2 '*' 3; expr 2 - 2
seq 5 | head -2; seq 5 | tail -n +4; seq 5 | head -n -4; echo db-12 | tail -c 3; seq 3 | wc -l; echo a b | wc -w
printf 'b 2\na 10\nb 2\n' | sort -k2,2n | uniq; printf 'v1.10\nv1.9\n' | sort -rV
echo a-b-c | cut -d- -f2-; echo abc | cut -d- -f2; echo abcd | cut -c1,3-; echo db-12 | rev
echo a-b-c | awk -F- '{print $NF, $1}'; seq 3 | awk 'NR==2 {print}'; echo ' a  b' | awk '{ print $2; }'
echo Db-12 | tr a-z A-Z; echo db-12 | tr -dc '[:digit:]'; echo 'a  b' | tr -s ' '; echo a,b | tr , '\n'
echo db-12 | grep -o '[0-9]*$'; echo a1b | grep -o '[0-9]*'; seq 12 | grep -c -e 2 -e 3; seq 12 | grep -wm1 1
echo 'a+b' | grep 'a+b'; echo AB | grep -iE 'x|ab'; echo 'a$b' | grep 'a$b'; echo ab | grep -Fx a
echo db-12 | sed 's/.*-//'; echo aa | sed -e 's/a/[&]/' -e 's|a|/|g'; seq 3 | sed '/2/d'; printf ab | sed -E 's/(a)(B)/\2\1/I'
echo 'x ${A}' | sed 's/${A}/$1/'; echo a.b | sed 's/\(.*\)\.\(.*\)/\2/'
set -- a; shift 2; echo $? $1; set -e; n=0; (( n++ )); echo unreached
