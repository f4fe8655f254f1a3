package kubectl

import (
	"fmt"
	"maps"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// createJob starts a CronJob's Job at once. The CronJob owns it, but does not control it, and so does not count it.
// Source: k8s.io/kubectl pkg/cmd/create/create_job.go:createJobFromCronJob.
func createJob(api *store.Client, t Terminal, c cmdline.CreateJob) error {
	found, err := objects(api, t, cmdline.Objects{Namespace: c.Namespace, Names: []cmdline.Name{{Kind: "CronJob", Name: c.From}}})
	if err != nil {
		return err
	}
	from := found[0].(*batchv1.CronJob)
	template := &from.Spec.JobTemplate
	annotations := map[string]string{"cronjob.kubernetes.io/instantiate": "manual"}
	maps.Copy(annotations, template.Annotations)
	job, err := api.Create(&batchv1.Job{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: from.Namespace, Name: c.Name, Labels: maps.Clone(template.Labels), Annotations: annotations,
			OwnerReferences: []metav1.OwnerReference{{APIVersion: batchv1.SchemeGroupVersion.String(), Kind: "CronJob", Name: from.Name, UID: from.UID}},
		},
		Spec: *template.Spec.DeepCopy(),
	})
	if err != nil {
		return fmt.Errorf("failed to create job: %v", err)
	}
	t.done(job, "created")
	return nil
}
