// Package sandbox has the scenarios in which a user experiments: a healthy database, a client that writes to it, and
// spare nodes. A sandbox has no steps and no expectations. Its length covers only the start, and the user continues
// the run from there.
package sandbox

import (
	_ "embed"
	"errors"
	"fmt"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/parser"
)

const (
	// Default is the database for a user who has no preference.
	Default = "raft"
	// Planned is the Scenario.Planned of every sandbox. It selects the settings for a long run, and is no limit.
	Planned = 24 * time.Hour
)

//go:embed databases.yaml
var file []byte

// Database is a database for which there is a sandbox.
type Database struct {
	Name  string // as Of takes it
	Title string // what runs
}

// Databases returns all databases, the default first.
func Databases() []Database {
	return []Database{
		{Default, "A key-value store on 3 real Raft peers"},
		{"postgres", "PostgreSQL with Patroni"},
		{"mysql", "MySQL with group replication"},
		{"mariadb", "MariaDB with Galera"},
		{"mongodb", "A MongoDB replica set"},
		{"redis", "Redis with Sentinel"},
		{"etcd", "etcd with 3 members"},
		{"kafka", "Kafka with 3 brokers and 3 controllers"},
		{"rabbitmq", "RabbitMQ with quorum queues"},
		{"nats", "NATS JetStream"},
		{"cassandra", "Cassandra with QUORUM writes"},
	}
}

// Names returns the names of all databases.
func Names() (all []string) {
	for _, d := range Databases() {
		all = append(all, d.Name)
	}
	return all
}

// Of returns the sandbox of a database, with the changes of a choice.
func Of(name string, c scenarios.Choice) (*scenarios.Scenario, error) {
	database, err := find(name)
	if err != nil {
		return nil, err
	}
	if err := CheckChoice(c); err != nil {
		return nil, err
	}
	c.Variants = []string{database.Name}
	s, err := scenarios.Single(parser.ParseRuns("sandbox", file, scenarios.Library(), c))
	if err != nil {
		return nil, err
	}
	s.Name, s.Title = "sandbox-"+database.Name, database.Title
	s.Variant, s.Planned = "", Planned
	return s, nil
}

// CheckChoice returns an error if a choice asks for anything but the one run that a sandbox is.
func CheckChoice(c scenarios.Choice) error {
	switch {
	case len(c.Variants) > 0:
		return errors.New("a sandbox has no variants: remove --variant")
	case len(c.Kubernetes) > 1:
		return errors.New("a sandbox runs one version of Kubernetes: give --kubernetes one value")
	}
	return nil
}

// aliases are other usual names of the databases.
var aliases = map[string]string{"postgresql": "postgres", "mongo": "mongodb", "galera": "mariadb"}

func find(name string) (Database, error) {
	lower := strings.ToLower(name)
	for _, d := range Databases() {
		if d.Name == lower || d.Name == aliases[lower] {
			return d, nil
		}
	}
	return Database{}, fmt.Errorf("there is no sandbox for the database %s: choose one of %s",
		words.Quoted(name), strings.Join(Names(), ", "))
}
