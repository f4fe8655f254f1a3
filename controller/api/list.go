package api

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"statefulsim/controller/store"
)

// List is a list of stored objects of one kind. Format gives it its apiVersion and kind.
type List struct {
	metav1.TypeMeta
	metav1.ListMeta
	Items []store.Object
}

// DeepCopyObject returns a copy that shares the items, which never change.
func (l *List) DeepCopyObject() runtime.Object {
	return &List{l.TypeMeta, *l.ListMeta.DeepCopy(), slices.Clone(l.Items)}
}

// Objects iterates over the selected objects of a view, in the order of namespace and name.
func (s *Selection) Objects(view *store.View) iter.Seq[store.Object] {
	t := s.target
	candidates := view.Objects(t.Kind)
	if name, one := s.FieldSelector.RequiresExactMatch(nameField); one && (t.Namespace != "" || !t.Namespaced) {
		obj, _ := view.Object(store.Key{Kind: t.Kind, Namespace: t.Namespace, Name: name})
		candidates = slices.Values([]store.Object{obj})
	} else if t.Namespace != "" {
		candidates = view.Content(t.Kind, t.Namespace)
	}
	return func(yield func(store.Object) bool) {
		for obj := range candidates {
			if s.Matches(obj) && !yield(obj) {
				return
			}
		}
	}
}

// readList returns one page. Source: k8s.io/apiserver pkg/storage/etcd3/store.go:GetList.
func readList(state State, t Target) (*List, error) {
	s, err := t.Selection()
	if err != nil {
		return nil, err
	}
	from, err := s.firstPage(state.Revision)
	if err != nil {
		return nil, err
	}
	view, err := from.view(state)
	if err != nil {
		return nil, err
	}
	if s.ResourceVersion == "0" && s.Continue == "" {
		s.Limit = 0 // a real server answers from its cache, in one piece
	}
	list, remaining := &List{ListMeta: metav1.ListMeta{ResourceVersion: strconv.FormatInt(from.Revision, 10)}}, int64(0)
	counted := s.LabelSelector.Empty() && s.FieldSelector.Empty()
	for obj := range s.Objects(view) {
		if from.Start != "" && !from.includes(t, obj) {
			continue
		}
		if s.Limit <= 0 || int64(len(list.Items)) < s.Limit {
			list.Items = append(list.Items, obj)
		} else if remaining++; !counted {
			break
		}
	}
	if remaining > 0 {
		list.Continue = pageAfter(t, list.Items[len(list.Items)-1], from.Revision).String()
		if counted {
			list.RemainingItemCount = &remaining
		}
	}
	return list, nil
}

// page is where a list begins. Its JSON is that of a real server's continue token. Source: k8s.io/apiserver pkg/storage/continue.go.
type page struct {
	Version  string `json:"v"`
	Revision int64  `json:"rv"`    // negative for the newest
	Start    string `json:"start"` // the key of the previous object and a zero byte; "" for the first page
}

const pageVersion = "meta.k8s.io/v1"

func pageAfter(t Target, last store.Object, revision int64) page {
	key := last.GetName()
	if t.Namespace == "" && t.Namespaced {
		key = last.GetNamespace() + "/" + key
	}
	return page{pageVersion, revision, key + "\x00"}
}

// includes reports whether an object comes after the previous page.
func (p page) includes(t Target, obj store.Object) bool {
	if t.Namespace != "" || !t.Namespaced {
		return obj.GetName() >= p.Start
	}
	namespace, name, _ := strings.Cut(p.Start, "/")
	return cmp.Or(cmp.Compare(obj.GetNamespace(), namespace), cmp.Compare(obj.GetName(), name)) >= 0
}

func (p page) String() string {
	text, _ := json.Marshal(p) // strings and a number
	return base64.RawURLEncoding.EncodeToString(text)
}

func parsePage(token string) (p page, err error) {
	text, err := base64.RawURLEncoding.DecodeString(token)
	if err == nil {
		err = json.Unmarshal(text, &p)
	}
	var why string
	switch {
	case err != nil:
		why = err.Error()
	case p.Version != pageVersion:
		why = "server does not recognize this encoded version " + p.Version
	case p.Revision == 0:
		why = "incorrect encoded start resourceVersion (version meta.k8s.io/v1)"
	case p.Start == "":
		why = "encoded start key empty (version meta.k8s.io/v1)"
	default:
		return p, nil
	}
	return p, apierrors.NewBadRequest("invalid continue token: continue key is not valid: " + why)
}

// firstPage returns where and at which resource version the list begins. Source: k8s.io/apiserver pkg/storage/interfaces.go:ValidateListOptions.
func (s *Selection) firstPage(newest int64) (page, error) {
	if s.Continue != "" {
		p, err := parsePage(s.Continue)
		if err == nil && s.ResourceVersion != "" && s.ResourceVersion != "0" {
			err = apierrors.NewBadRequest("specifying resource version is not allowed when using continue")
		}
		if p.Revision < 0 {
			p.Revision = newest
		}
		return p, err
	}
	revision, err := parseRevision(s.ResourceVersion)
	if err != nil {
		return page{}, apierrors.NewBadRequest(fmt.Sprintf("invalid resource version: %v", err))
	}
	if s.ResourceVersionMatch == metav1.ResourceVersionMatchExact || s.ResourceVersionMatch == "" && s.Limit > 0 && revision > 0 {
		return page{Revision: revision}, nil
	}
	return page{Revision: max(revision, newest)}, nil
}

// view returns the view that the page is from. Source: k8s.io/apiserver pkg/storage/etcd3/errors.go:interpretListError.
func (p page) view(state State) (*store.View, error) {
	switch {
	case p.Revision == state.Revision:
		return state.View, nil
	case p.Revision > state.Revision:
		return nil, futureRevision(p.Revision, state.Revision)
	case state.Past != nil:
		if view, kept := state.Past(p.Revision); kept {
			return view, nil
		}
	}
	if p.Start == "" {
		return nil, apierrors.NewResourceExpired("The resourceVersion for the provided list is too old.")
	}
	err := apierrors.NewResourceExpired("The provided continue parameter is too old to display a consistent list result. You can start a new list " +
		"without the continue parameter, or use the continue token in this response to retrieve the remainder of the results. Continuing with the " +
		"provided token results in an inconsistent list - objects that were created, modified, or deleted between the time the first chunk was " +
		"returned and now may show up in the list.")
	err.ErrStatus.Continue = page{pageVersion, -1, p.Start}.String()
	return nil, err
}
