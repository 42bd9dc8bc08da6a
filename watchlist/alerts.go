package watchlist

// AlertCondition says when an entry raises a lead for its own person, who shows papers that agree with the entry.
type AlertCondition string

// The conditions, from the best to the worst.
const (
	// AlertsAlways: the papers are enough, also with a new passport.
	AlertsAlways AlertCondition = "always"
	// AlertsAfterQuestion: the officer is asked for a photo, the parents' names or the place of birth, and the answer is enough.
	AlertsAfterQuestion AlertCondition = "after_question"
	// AlertsWithDocument: the person passes unless they show a document that the entry lists.
	AlertsWithDocument AlertCondition = "with_document"
	// AlertsNever: the person passes whatever papers they show.
	AlertsNever AlertCondition = "never"
)

// Indistinct reports whether the person could pass with a new passport and no question.
func (c AlertCondition) Indistinct() bool { return c == AlertsWithDocument || c == AlertsNever }

// FaceCondition says what a search by face makes of an entry.
type FaceCondition string

// The conditions of a search by face.
const (
	// FaceGood and FaceWeak tell of the entry's best photo.
	FaceGood FaceCondition = "good"
	FaceWeak FaceCondition = "weak"
	// FaceNoPhoto: the entry has no face that the node compares.
	FaceNoPhoto FaceCondition = "no_photo"
	// FaceOfMinor: the country does not search minors by face.
	FaceOfMinor FaceCondition = "minor"
	// FaceSuspended: face search is suspended.
	FaceSuspended FaceCondition = "suspended"
)

// AlertForecast says what a border check makes of an entry on the present list.
type AlertForecast struct {
	When   AlertCondition
	ByFace FaceCondition
	// IsFixed tells that When and Displaced follow from the entry alone, whatever the rest of the list and the rules are.
	IsFixed bool
	// Displaced tells that an entry of the country's own would alert under a better condition if
	// partners' entries and public lists took none of the budgets.
	Displaced bool
	// ReliesOnWord tells that the entry alerts after a question that no photo settles. Its person goes free by naming
	// other parents or another place of birth, like an honest namesake.
	ReliesOnWord bool
	// AsNamesake tells that the person of an indistinct entry is sent to the second line all the same, as an unsettled namesake.
	// That ends when the list has grown to spend the false-alert budget.
	AsNamesake bool
	// ToAdd names what would make an indistinct entry alert, the most telling first. It is empty for any other entry.
	ToAdd []Settle
	// FloorOverBudget is the share of strangers who are expected to have a listed name and its full date of birth, if
	// they alone exceed the false-alert budget, and otherwise 0. It is the same for all entries of a list.
	FloorOverBudget float64
}
