// Records how Kubernetes' own code prints what etcd holds. As a program:
//
//	go run . fields  >../../../src/snapshot/kubernetes/src/fields.txt    the fields of all stored kinds
//	go run . objects | gzip -9n >objects.txt.gz             drawn objects: stored, and as JSON
//	go run . yaml    | gzip -9n >yaml.txt.gz                drawn values: JSON, and as YAML
package main

import "os"

func main() {
	map[string]func(){"fields": fields, "objects": objects, "yaml": yamls}[os.Args[1]]()
}
