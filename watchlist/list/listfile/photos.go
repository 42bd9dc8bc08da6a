package listfile

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"vigie/watchlist/cell"
	"vigie/watchlist/roster"
)

// PhotoIndex finds photo files by the names that a list gives them: in any letter case, with or without their extension,
// and with the path that they had on the author's computer.
type PhotoIndex struct {
	byName map[string][]photoFile
	count  int
}

type photoFile struct {
	// path is as it was given; folders are those of it below the folder that all files share.
	path    string
	folders []string
}

var photoExtensions = strings.Fields(`.jpg .jpeg .jpe .jfif .png .webp .bmp .gif .tif .tiff .jp2 .j2k .jpf .jpx
	.heic .heif .hif .avif .pdf`)

// splitPhotoPath returns the folders and the file's name in the form in which they are compared.
func splitPhotoPath(name string) (folders []string, file string) {
	name = strings.ToLower(norm.NFC.String(strings.ReplaceAll(strings.Trim(name, `" `), `\`, "/")))
	parts := slices.DeleteFunc(strings.Split(name, "/"), func(s string) bool { return s == "" || s == "." || s == ".." })
	if len(parts) == 0 {
		return nil, ""
	}
	return parts[:len(parts)-1], parts[len(parts)-1]
}

// NewPhotoIndex indexes the paths of the files in a folder or archive. Hidden files and those that are no photos are left out.
func NewPhotoIndex(paths []string) *PhotoIndex {
	index := &PhotoIndex{byName: map[string][]photoFile{}}
	var files []photoFile
	var shared []string
	for _, p := range paths {
		folders, file := splitPhotoPath(p)
		if strings.HasPrefix(file, ".") || !slices.Contains(photoExtensions, path.Ext(file)) {
			continue
		}
		if files == nil {
			shared = folders
		}
		for !slices.Equal(shared, folders[:min(len(shared), len(folders))]) {
			shared = shared[:len(shared)-1]
		}
		files = append(files, photoFile{p, folders})
	}
	for _, f := range files {
		f.folders = f.folders[len(shared):]
		_, file := splitPhotoPath(f.path)
		for _, name := range []string{file, strings.TrimSuffix(file, path.Ext(file))} {
			index.byName[name] = append(index.byName[name], f)
		}
	}
	index.count = len(files)
	return index
}

var (
	errNoPhotos     = &cell.Error{Code: "photos_not_given", Detail: "the line names a photo: give the folder or zip file of the photos too"}
	errPhotoMissing = &cell.Error{Code: "photo_missing", Detail: "the photo is not among the photos: add it, or correct or clear its name"}
	errPhotoUnclear = &cell.Error{Code: "photo_ambiguous", Detail: "the name fits several photos, or other names fit its photo: " +
		"give its folder too"}
)

// Find returns the path of the one file that a name means. The name's folders and the file's must not contradict each
// other: case12/photo.jpg is not case7/photo.jpg.
func (x *PhotoIndex) Find(name string) (string, *cell.Error) {
	if x == nil {
		return "", errNoPhotos
	}
	folders, file := splitPhotoPath(name)
	candidates := x.byName[file]
	if len(candidates) == 0 && slices.Contains(photoExtensions, path.Ext(file)) {
		candidates = x.byName[strings.TrimSuffix(file, path.Ext(file))] // .jpeg for .jpg, or a hidden second extension
	}
	var best []string
	most := -1
	for _, c := range candidates {
		if c.path == name {
			return name, nil
		}
		n := min(len(folders), len(c.folders))
		if !slices.Equal(folders[len(folders)-n:], c.folders[len(c.folders)-n:]) {
			continue
		}
		if len(folders) == len(c.folders) {
			n++ // the very path
		}
		if n > most {
			best, most = nil, n
		}
		if n == most {
			best = append(best, c.path)
		}
	}
	switch len(best) {
	case 0:
		return "", errPhotoMissing
	case 1:
		return best[0], nil
	}
	return "", errPhotoUnclear
}

// Resolve replaces the names of the records' photos by the paths of their files. It returns the records whose photos
// were all found, and the problems of the others.
func (x *PhotoIndex) Resolve(records []*Record) (good []*Record, problems []Problem) {
	// Names in different folders mean different photos, even where a single file fits both.
	folderOf, unclear := map[string]string{}, map[string]bool{}
	for _, r := range records {
		for _, name := range r.Photos {
			file, _ := x.Find(name)
			folders, _ := splitPhotoPath(name)
			if folder := path.Join(folders...); folder != "" {
				unclear[file] = unclear[file] || folderOf[file] != "" && path.Base(folderOf[file]) != path.Base(folder)
				folderOf[file] = folder
			}
		}
	}
	for _, r := range records {
		before := len(problems)
		for i, name := range r.Photos {
			file, err := x.Find(name)
			if err == nil && unclear[file] {
				err = errPhotoUnclear
			}
			if r.Photos[i] = file; err != nil {
				problems = append(problems, Problem{Line: r.Line, Field: "photos", Code: err.Code, Detail: err.Detail})
			}
		}
		if len(problems) == before {
			good = append(good, r)
		}
	}
	return good, problems
}

// DropLinks takes the web addresses out of the records' photos, and returns one warning if there were any. An address stays if it
// names a file of the index that no other address names.
func (x *PhotoIndex) DropLinks(records []*Record) []Problem {
	claims, dropped := map[string]int{}, 0
	for _, r := range records {
		for _, name := range r.Photos {
			file, _ := x.Find(name)
			claims[file]++
		}
	}
	for _, r := range records {
		before := len(r.Photos)
		r.Photos = slices.DeleteFunc(r.Photos, func(name string) bool {
			file, err := x.Find(name)
			return cell.ListLinks(name) != nil && (err != nil || claims[file] > 1)
		})
		dropped += before - len(r.Photos)
	}
	if dropped == 0 {
		return nil
	}
	return []Problem{{Field: "photos", Code: "photos_linked", Detail: fmt.Sprintf("photos that are web addresses are not fetched (%d), and "+
		"their persons are listed without them: to add them, give the files as a folder or zip file", dropped)}}
}

// resolve is Resolve for a list. A line that names no photo gets the file that is named after its case or document.
func (x *PhotoIndex) resolve(l *List) []*Record {
	l.Warnings = append(l.Warnings, x.DropLinks(l.Records)...)
	good, problems := x.Resolve(l.Records)
	if l.Problems = append(l.Problems, problems...); x == nil {
		return good
	}
	used, lines := map[string]bool{}, map[string]int{}
	for i := range l.rows { // also the refused ones: a case with two persons names neither's photo
		for _, text := range l.rows[i].Texts(roster.CaseReference) {
			lines[text.Value]++
		}
	}
	for _, r := range l.Records {
		for _, file := range r.Photos {
			used[file] = true
		}
	}
	for _, r := range good {
		var names []string
		if lines[r.Entry.CaseReference] == 1 {
			names = append(names, strings.ReplaceAll(r.Entry.CaseReference, "/", "-"))
		}
		for _, d := range r.Entry.Documents {
			names = append(names, strings.NewReplacer(" ", "", "/", "-").Replace(d.Number))
		}
		for _, name := range names {
			if file, err := x.Find(name); err == nil && len(r.Photos)+len(r.Pictures) == 0 && !used[file] {
				r.Photos, used[file] = []string{file}, true
			}
		}
	}
	delete(used, "")
	if n := x.count - len(used); n > 0 {
		l.Warnings = append(l.Warnings, Problem{Field: "photos", Code: "photos_unused", Detail: fmt.Sprintf(
			"%d photos belong to no line: name a photo in a column Photo, or call its file after the case or the document number", n)})
	}
	return good
}
