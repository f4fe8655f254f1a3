package waits

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/software/settings"
)

// Of returns what a waiting command waits for, and nothing for a command that checks once or does something else.
func TestOf(t *testing.T) {
	for command, want := range map[string]string{
		`until nslookup db; do sleep 2; done`: "[db] 0s",
		`until nslookup db.$(cat /var/run/secrets/kubernetes.io/serviceaccount/namespace).svc.cluster.local; do echo waiting; sleep 2; done`: "[db.shop.svc.cluster.local] 0s",
		`until nc -z mysql-0.mysql 3306; do sleep 1; done`:                                                                                         "[mysql-0.mysql:3306] 0s",
		`while ! nc -zvw1 "$DB_HOST" ${DB_PORT:-5432} >/dev/null 2>&1; do echo "not yet"; sleep 1; done`:                                           "[postgres:5432] 0s",
		`until nc -z -w 2 mysql 3306 && nc -z redis 6379; do sleep 1; done; echo ready`:                                                            "[mysql:3306 redis:6379] 0s",
		`until pg_isready -h $(DB_HOST) -U app -d shop; do sleep 2; done`:                                                                          "[postgres:5432] 0s",
		`until mysqladmin ping -h"$DB_HOST" --silent; do sleep 2; done`:                                                                            "[postgres:3306] 0s",
		`until mysqladmin ping; do sleep 2; done`:                                                                                                  "[] 0s",
		`until redis-cli -h redis -p 6380 ping | grep PONG; do sleep 2; done`:                                                                      "[redis:6380] 0s",
		`until curl -sf -o /dev/null http://es:9200/_cluster/health; do sleep 2; done`:                                                             "[es:9200] 0s",
		`until [ "$(curl -s -w '%{http_code}' http://es:9200/)" = "200" ]; do sleep 2; done`:                                                       "[es:9200] 0s",
		`until (echo > /dev/tcp/kafka/9092) >/dev/null 2>&1; do sleep 1; done`:                                                                     "[kafka:9092] 0s",
		`timeout 60 sh -c 'until nc -z db 5432; do sleep 1; done'`:                                                                                 "[db:5432] 1m0s",
		`./wait-for-it.sh mysql:3306 -- echo up`:                                                                                                   "[mysql:3306] 15s",
		`wait-for-it -t 0 -h mysql -p 3306`:                                                                                                        "[mysql:3306] 0s",
		`dockerize -wait tcp://mysql:3306 -wait http://web -timeout 60s`:                                                                           "[mysql:3306 web:80] 1m0s",
		`if ! nslookup db; then exit 1; fi`:                                                                                                        "[] 0s",
		`nslookup db`:                                                                                                                              "[] 0s",
		`until nslookup $SECRET_HOST; do sleep 2; done`:                                                                                            "[] 0s",
		`until nc -z localhost 3306; do sleep 1; done`:                                                                                             "[] 0s",
		`echo "until nslookup db; do"; chown -R 999 /data # until nslookup db`:                                                                     "[] 0s",
		`for i in $(seq 60); do nc -z db 5432 && exit 0; sleep 1; done; exit 1`:                                                                    "[db:5432] 0s",
		`while true; do if nc -z db 5432; then break; fi; sleep 1; done`:                                                                           "[db:5432] 0s",
		`while :; do date; if ! nc -z db 5432; then break; fi; done`:                                                                               "[] 0s",
		`HOST=db; PORT=${PORT:-5432}; until nc -z $HOST "$PORT"; do sleep 1; done`:                                                                 "[db:5432] 0s",
		`ready() { until nc -z "$1" "$2"; do sleep 1; done; }; ready db 5432; ready redis 6379`:                                                    "[db:5432 redis:6379] 0s",
		`for host in db redis; do until nslookup $host; do sleep 1; done; done`:                                                                    "[db redis] 0s",
		`if [ "$(hostname)" != db-0 ]; then until nslookup db-0.db; do sleep 1; done; fi`:                                                          "[] 0s",
		`[ "${HOSTNAME##*-}" = 0 ] && exit 0; until nslookup db-0.db; do sleep 1; done`:                                                            "[] 0s",
		`[[ $HOSTNAME =~ -([0-9]+)$ ]] || exit 1; n=${BASH_REMATCH[1]}; [[ $n -eq 0 ]] && exit 0; until nslookup db-0.db; do sleep 1; done`:        "[] 0s",
		`[ "${HOSTNAME##*-}" = 1 ] && exit 0; until nslookup db-0.db; do sleep 1; done`:                                                            "[db-0.db] 0s",
		`if [ -f /x ]; then HOST=a; else HOST=b; fi; until nslookup $HOST; do sleep 1; done`:                                                       "[] 0s",
		`case $HOSTNAME in *-0) exit 0;; esac; until nslookup db-0.db; do sleep 1; done`:                                                           "[] 0s",
		`case $HOSTNAME in *-1) exit 0;; esac; until nslookup db-0.db; do sleep 1; done`:                                                           "[db-0.db] 0s",
		`if [[ $HOSTNAME != *-0 ]]; then until nslookup db-0.db; do sleep 1; done; fi`:                                                             "[] 0s",
		`[ "$INDEX" -gt 0 ] || exit 0; until nslookup db-0.db; do sleep 1; done`:                                                                   "[] 0s",
		`n=$(hostname | sed 's/.*-//'); if [ "$n" = 0 ]; then exit 0; fi; until nslookup db-0.db; do sleep 1; done`:                                "[] 0s",
		`n=$(echo $HOSTNAME | cut -d- -f2); if [ "$n" != 0 ]; then until nslookup db-0.db; do sleep 1; done; fi; until nslookup redis; do :; done`: "[redis] 0s",
		`for node in db-0.db db-1.db; do if nc -z $node 3306; then found=1; break; fi; sleep 1; done; echo $found > /env/env`:                      "[] 0s",
		`for i in $(seq 60); do nc -z db 5432 && break; sleep 1; done; echo go on`:                                                                 "[] 0s",
		`i=0; until nc -z db 5432 || [ $i -ge 30 ]; do i=$((i+1)); sleep 1; done`:                                                                  "[] 0s",
		`until nc -z db 5432; do i=$((i+1)); if [ $i -gt 30 ]; then break; fi; sleep 1; done`:                                                      "[] 0s",
		`until nc -z db 5432; do i=$((i+1)); if [ $i -gt 30 ]; then exit 1; fi; sleep 1; done`:                                                     "[db:5432] 0s",
		`until [ $(curl -s -w '%{http_code}' http://es:9200/) -eq 200 ]; do sleep 2; done`:                                                         "[es:9200] 0s",
		`timeout 60 sh -c 'until nc -z db 5432; do sleep 1; done' || echo go on`:                                                                   "[] 0s",
		"while true; do date; done": "[] 0s",
		"set -e\nuntil nslookup db\ndo\n  sleep 1\ndone\nuntil nc -z db 5432; do sleep 1; done": "[db db:5432] 0s",
	} {
		c := &corev1.Container{
			Command: []string{"/bin/bash", "-ec", command},
			EnvFrom: []corev1.EnvFromSource{{ConfigMapRef: &corev1.ConfigMapEnvSource{LocalObjectReference: corev1.LocalObjectReference{Name: "app"}}}},
			Env: []corev1.EnvVar{{Name: "SECRET_HOST", ValueFrom: &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{Key: "host"}}},
				{Name: "INDEX", ValueFrom: &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{FieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}},
		}
		around := Surroundings{Namespace: "shop", Pod: "db-0", ConfigMap: func(string) map[string]string { return map[string]string{"DB_HOST": "postgres"} }}
		w := of(c, around)
		assert.Equal(t, want, fmt.Sprint(w.For, " ", w.GivesUp), command)
	}
}

// A program that waits needs no shell.
func TestOfAProgram(t *testing.T) {
	w := of(&corev1.Container{Command: []string{"dockerize"}, Args: []string{"-wait", "tcp://$(HOST):3306", "-timeout=2m"}, Env: []corev1.EnvVar{{Name: "HOST", Value: "mysql"}}}, Surroundings{})
	require.Equal(t, "[mysql:3306] 2m0s", fmt.Sprint(w.For, " ", w.GivesUp))
	require.Empty(t, of(&corev1.Container{}, Surroundings{}).For)
}

func TestNames(t *testing.T) {
	for host, want := range map[string]string{
		"db":                             "[db.shop.svc.cluster.local] [{shop db }]",
		"mysql-0.mysql":                  "[mysql-0.mysql.shop.svc.cluster.local mysql-0.mysql.svc.cluster.local] [{shop mysql mysql-0} {mysql mysql-0 }]",
		"db.data.svc":                    "[db.data.svc.cluster.local] [{data db }]",
		"db-0.db.data.svc.cluster.local": "[db-0.db.data.svc.cluster.local] [{data db db-0}]",
	} {
		a, err := lang.ParseAddress(host)
		require.NoError(t, err)
		require.Equal(t, want, fmt.Sprint(a.Names("shop"), " ", a.Services("shop")))
	}
}

func TestParse(t *testing.T) {
	for text, want := range map[string]error{"mysql:3306": nil, "mysql": nil, "tcp://mysql:1": lang.ErrHost, "10.0.0.1:80": lang.ErrHost, "": lang.ErrHost, "mysql:": lang.ErrPort, "mysql:70000": lang.ErrPort} {
		_, err := lang.ParseAddress(text)
		require.Equal(t, want, err, text)
	}
}

// Needs returns only the servers without which a command certainly never succeeds.
func TestNeeds(t *testing.T) {
	for command, want := range map[string]string{
		`until mc alias set s3 http://localhost:9000 $USER $KEY; do sleep 2; done; mc mb s3/files`: "[localhost:9000]",
		`while ! ourctl status --server=127.0.0.1:7000 | grep -q up; do sleep 1; done`:             "[localhost:7000]",
		`until mongosh --host db --eval 1; do sleep 1; done`:                                       "[db:27017]",
		`until (echo > /dev/tcp/localhost/5432); do sleep 1; done`:                                 "[localhost:5432]",
		`while [ "$(curl -s -w '%{http_code}' http://db:9200)" != 200 ]; do sleep 1; done`:         "[db:9200]",
		`while true; do if nc -z db 5432; then break; fi; sleep 1; done`:                           "[db:5432]",
		`psql -h localhost -c 'create database shop'`:                                              "[localhost:5432]",
		`set -e; curl http://db:9200; echo done`:                                                   "[db:9200]",
		`curl http://db:9200 && echo done`:                                                         "[db:9200]",
		`curl http://db:9200; echo done`:                                                           "[]",
		`curl http://db:9200 || true`:                                                              "[]",
		`curl http://db:9200 | tee /tmp/answer`:                                                    "[]",
		`ourctl configure --advertise db:7000`:                                                     "[]",
		`until grep db:7000 /shared/peers; do sleep 1; done`:                                       "[]",
		`until ! nc -z db 5432; do sleep 1; done`:                                                  "[]",
		`until nc -z db 5432 || nc -z old 5432; do sleep 1; done`:                                  "[]",
		`until nc -z db 5432; do [ -f /data/alone ] && break; done`:                                "[]",
		`for i in 1 2 3; do nc -z db 5432 && break; done`:                                          "[]",
		`[ -f /data/new ] || exit 0; until nc -z db 5432; do sleep 1; done`:                        "[]",
		`if [ -f /data/joined ]; then until nc -z db 5432; do sleep 1; done; fi`:                   "[]",
		`[ $HOSTNAME = db-0 ] && exit 0; until nc -z db 5432; do sleep 1; done`:                    "[]",
		`timeout 9 sh -c 'until nc -z db 5432; do sleep 1; done'; echo go on`:                      "[]",
		`mongod & until mongosh localhost:27017; do sleep 1; done`:                                 "[]",
		`pg_ctl -w start; psql -h localhost`:                                                       "[]",
	} {
		assert.Equal(t, want, fmt.Sprint(needs(&corev1.Container{Command: []string{"sh", "-c", command}}, Surroundings{Pod: "db-0"})), command)
	}
}

func podWith(c *corev1.Container, around Surroundings) *settings.Pod {
	return around.With(&corev1.PodSpec{InitContainers: []corev1.Container{*c}})
}

func of(c *corev1.Container, around Surroundings) Result { return Of(podWith(c, around), c.Name) }

func needs(c *corev1.Container, around Surroundings) []Address {
	return Needs(podWith(c, around), c.Name, nil)
}

// However a script tells the first pod from the others, only the others wait.
func TestOnlyLaterPodsWait(t *testing.T) {
	for _, first := range []string{
		`(( ${HOSTNAME##*-} < 1 ))`,
		`i=${HOSTNAME##*-}; [[ i+1 -eq 1 ]]`,
		`! let "${HOSTNAME##*-}"`,
		`hostname | grep -q -e '-0$'`,
		`[ "$(hostname | tr -dc 0-9)" = 0 -a -n "$HOSTNAME" ]`,
		`IFS=- read -r _ i <<< "$HOSTNAME"; test "$(expr $i + 1)" -eq 1`,
	} {
		c := containerOf(first + " && exit; " + waiting)
		assert.Zero(t, of(c, Surroundings{Pod: "log-0"}), first)
		assert.Equal(t, "{{[db:5432] 0s} []}", fmt.Sprint(of(c, Surroundings{Pod: "log-2"})), first)
	}
}

func TestLoopsOfAnyShape(t *testing.T) {
	for script, want := range map[string]string{
		`while :; do nc -z db 1; [ $? = 0 ] && break; sleep 1; done`:               "[db:1]",
		`up=; while [ -z "$up" ]; do up=$(dig +short db); ((n++)); done`:           "[db]",
		`until [ "$(curl -s http://db:1 | jq -r .state)" = up ]; do sleep 1; done`: "[db:1]",
		`for ((i=0; i<2; i++)); do until host db-$i; do :; done; sleep 1; done`:    "[db-0 db-1]",
		`for i in $(seq 99); do nc db 1 && break; [ $i = 99 ] && exit 1; done`:     "[db:1]",
		`while nslookup db | grep -q NXDOMAIN; do sleep 1; done`:                   "[db]",
		`until nc db 1; do :; done & wait`:                                         "[db:1]",
		`while :; do nc db 1 && echo up; sleep 9; done`:                            "[]",
	} {
		found := of(containerOf(script), Surroundings{})
		assert.Equal(t, want, fmt.Sprint(found.For), script)
		assert.Empty(t, found.Unknown, script)
	}
}

func TestUnknownWaits(t *testing.T) {
	db := Address{Host: "db", Port: 5432}
	for script, want := range map[string]Unknown{
		`am-i-first && exit; ` + waiting:                      {db, settings.Undecided},
		`until nc db 5432 || ((++n > 500)); do sleep 1; done`: {db, settings.MayGoOn},
		`until ourctl --server db:5432; do sleep 1; done`:     {db, settings.OtherProgram},
		`until nc -z "$(discover)" 5432; do sleep 1; done`:    {Why: settings.HiddenValue},
		`until nc -z db 5432; sleep 1; done`:                  {Why: settings.Unreadable},
	} {
		assert.Equal(t, Result{Unknown: []Unknown{want}}, of(containerOf(script), Surroundings{}), script)
	}
}
