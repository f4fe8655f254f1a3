package secret

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// marked returns a text with its spans between « and », or between ‹ and › if they only adjoin a value.
func marked(text string) string {
	for _, s := range slices.Backward(Find(text, nil).Spans) {
		opens, closes := "«", "»"
		if s.Adjoining {
			opens, closes = "‹", "›"
		}
		text = text[:s.From] + opens + text[s.From:s.To] + closes + text[s.To:]
	}
	return text
}

// Each text is searched without its marks. ¦ separates the items of a list.
func TestFind(t *testing.T) {
	for _, want := range []string{
		`PGPASSWORD=«a1» pg_dump -p 5432 -h db|gzip`,
		`export MYSQL_PWD='«a b;c»'; mysql`,
		`mysqldump -uroot -p«a1»|‹gzip›; mkdir -p /x`,
		"mysqldump -h db \\\n  -p\"«a 1»\" app",
		`sh -c 'mysql --password=«a1»' && x`,
		`OPTS="-h db -uroot -p«abc1»"; cp -u -pr a b; 7z a -p«a1» x; zip -P «a1» x`,
		`mongodump -u root -p «a1» --archive`,
		`redis-cli -h db -a «a1» ping`,
		`redis-cli config set requirepass «a1»`,
		`¦redis-server¦--requirepass¦«Xy7+k/9Qw== ;x»¦--appendonly¦yes`,
		`¦server¦--db-password=«a b»¦--port=1`,
		`¦sh¦-c¦mysql -p«a1» -e x`,
		`etcdctl --user root:«a1» snapshot save x`,
		`curl -u "me:«a 1»" -H "Authorization: Bearer «a1»" "https://h/a?sig=«a1»&x=1"`,
		`postgres://app:«a%40/1»@db:5432/app`,
		`git clone https://«a1»@git.example/a ssh://git@git.example/b`,
		`Server=db;Pwd=«a1»;Database=app`,
		`root:«a1»@tcp(db:3306)/app`,
		`echo password=«a1»${X}@dbhost:5432`,
		`Pwd=«a1»${X}‹b›;Server=dbhost`,
		`host=db password=«a1» user=app`,
		`PGPASSWORD=${PGPASSWORD:-«a1»} psql`,
		`echo "*:*:*:app:«a1»" > ~/.pgpass`,
		`mc alias set m http://minio:9000 admin «a1»`,
		`https://hooks.example.com/«aB3xK9mQ2pL7vN5rT8wY1zC4»`,
		"requirepass «a;1»\nappendonly yes",
		"password = «a b&c»\nuser = app",
		"sasl.password=«a;b&c»\n",
		"password: |\n  «a1»\nuser: app",
		`{"user": "app", "password": "«a\"1»", "port": 1}`,
		`db.createUser({user: 'a', pwd: '«a1»'})`,
		"- name: DB_PASSWORD\n  value: «a1»\n",
		"cat <<EOF\nkind: Secret\nstringData:\n  a: «a1»\n  b: $B\nEOF\nls -l",
		"dn: uid=a\nuserPassword:: «c2VzYW1lMQ==»\ncn: a",
		"userPassword::«c2Vz»\n «YW1l»\n «MQ==»\ncn: a",
		"DB_PASSWORD ?= «a1»\nDB_PASSWORD := «a2»\nDB_PASSWORD ::= «a3»\nDB_PASSWORD += «a4»",
		`x('password' => '«a1»', "token" -> "«a2»"); pwd <- "«a3»"; secret ||= '«a4»'`,
		`if (password == "«a1»" || password !== '«a2»') x`,

		// What only refers to a password, or is none.
		`PGPASSWORD=$X PGPASSWORD="${X}" MYSQL_PWD=$(cat /s/pw) token=$token x`,
		`mysql -p"$X" -p$X; mysql -p app; psql --password app; pg_dump --no-password app`,
		`¦--requirepass¦$(PASSWORD)¦--masterauth¦${PASSWORD}`,
		`echo "password: " "$X"; echo the password is wrong; cd $PWD`,
		`ALLOW_EMPTY_PASSWORD=yes PASSWORD_FILE=/run/x secretName: tls`,
		`if [ "$PASSWORD" = "" ]; then PASSWORD= psql; fi`,
		`http://token:8080/ Ec2MultiRegionSnitch`,
		`[ "$PASSWORD" == "" ]; if password != null; x = Token::new(); token->next; ${PASSWORD:?unset}`,
		`password: {{ .Values.password }}`,
	} {
		want = strings.ReplaceAll(want, "¦", Between)
		assert.Equal(t, want, marked(strings.NewReplacer("«", "", "»", "", "‹", "", "›", "").Replace(want)))
	}
}

func TestEqualPasswordsHaveOneValue(t *testing.T) {
	for _, text := range []string{`PGPASSWORD='a@b"c' x`, `mysql -p"a@b\"c"`, `x --password=a\@b\"c`, `postgres://u:a%40b%22c@db`} {
		require.Equal(t, `a@b"c`, Find(text, nil).Spans[0].Value, text)
	}
	require.Equal(t, "a", Find(`mysql -p"a$b"`, nil).Spans[0].Value, "the shell expands it")
	require.Equal(t, []string{"P", "Q"}, Find(`PGPASSWORD="$P" mysql -p${Q} -u $U`, nil).Variables)
}

func FuzzFind(f *testing.F) {
	f.Add("kind: Secret\ndata: {a: b}\nmysql -p\"a\\\" --token=\x00x ://a:b@")
	f.Add("\x00")
	f.Add("#!/bin/sh\r\ntoken=a;b `sh -c \"pw='c'$d\"` <<E # e\npw=${f:-g}\nE")
	f.Add("kind:Secret data:\t")
	f.Fuzz(func(t *testing.T, text string) {
		end := 0
		for _, s := range Find(text, nil).Spans {
			require.True(t, end <= s.From && s.From <= s.To && s.To <= len(text))
			end = s.To
		}
		Value(text, Password)
		lines := strings.Split(text, "\n")
		for i, line := range lines {
			Masked(line, InLine(lines, i), 0)
		}
	})
}
