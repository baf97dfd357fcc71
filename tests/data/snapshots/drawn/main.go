// Records how Kubernetes' own code prints what etcd holds. As a program:
//
//	go run . fields <PREVIOUS_TABLE              the fields of all stored kinds
//	go run . objects | gzip -9n >objects.txt.gz  drawn objects: stored, and as JSON
//	go run . yaml    | gzip -9n >yaml.txt.gz     drawn values: JSON, and as YAML
//
// scripts/kubernetes-fields runs the first two for a new Kubernetes release.
package main

import "os"

func main() {
	map[string]func(){"fields": fields, "objects": objects, "yaml": yamls}[os.Args[1]]()
}
