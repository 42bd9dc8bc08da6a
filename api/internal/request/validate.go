package request

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/getkin/kin-openapi/openapi3filter"
	"github.com/labstack/echo/v4"
	oapimw "github.com/oapi-codegen/echo-middleware"
	"github.com/oapi-codegen/runtime"

	"vigie/api/client"
	"vigie/internal/lazyregexp"
)

// MaxFieldProblems caps the list of one answer.
const MaxFieldProblems = 20

// Validator checks requests against the contract. Its errors name rules and the contract's fields, and never repeat a value.
type Validator struct {
	doc *openapi3.T
	// whole checks parameters and body, params the parameters alone.
	whole, params echo.MiddlewareFunc
}

// NewValidator returns the validator of a contract.
func NewValidator(doc *openapi3.T) *Validator {
	options := func(excludeBody bool) *oapimw.Options {
		return &oapimw.Options{
			Options: openapi3filter.Options{
				ExcludeRequestBody:      excludeBody,
				MultiError:              true,
				SkipSettingDefaults:     true,
				KeepValidatedValue:      true,
				AuthenticationFunc:      openapi3filter.NoopAuthenticationFunc,
				SchemaValidationOptions: SchemaOptions(),
			},
			ErrorHandler: func(_ echo.Context, he *echo.HTTPError) error {
				return convertValidatorError(he.Internal)
			},
			MultiErrorHandler: func(me openapi3.MultiError) *echo.HTTPError {
				return &echo.HTTPError{Code: http.StatusBadRequest, Internal: me}
			},
			SilenceServersWarning: true,
		}
	}
	return &Validator{
		doc:    doc,
		whole:  oapimw.OapiRequestValidatorWithOptions(doc, options(false)),
		params: oapimw.OapiRequestValidatorWithOptions(doc, options(true)),
	}
}

// SchemaOptions configure the checker so that its errors hold no values.
func SchemaOptions() []openapi3.SchemaValidationOption {
	return []openapi3.SchemaValidationOption{
		openapi3.DisableSchemaErrorDetails(),
		openapi3.MultiErrors(),
		openapi3.VisitAsRequest(),
		openapi3.WithStringFormatValidators(map[string]openapi3.StringFormatValidator{
			// The built-in one is a regular expression, slow on a photo; the decoder checks the rest.
			"byte": openapi3.NewCallbackValidator(checkBase64),
		}),
	}
}

func checkBase64(s string) error {
	const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"
	body := strings.TrimRight(s, "=")
	// Trimming looks each byte up in a table. Comparing it with ranges would mispredict a branch at every other byte of a photo.
	if len(s)%4 != 0 || len(s)-len(body) > 2 || strings.TrimLeft(body, alphabet) != "" {
		return errors.New("not base64")
	}
	return nil
}

// validate is the middleware that checks parameters and body against the contract.
func (pl *Pipeline) validate(next echo.HandlerFunc) echo.HandlerFunc {
	whole, params := pl.Validator.whole(next), pl.Validator.params(next)
	lines := pl.Validator.params(pl.validateLines(next))
	return func(ec echo.Context) error {
		c := CallOf(ec.Request().Context())
		switch {
		case c.Operation == nil, c.accepted && acceptsParams(ec, c.Operation):
			return next(ec)
		case c.accepted:
			return params(ec)
		case c.Operation.ID == "importEntries":
			return lines(ec)
		case strings.HasPrefix(ec.Request().Header.Get("Content-Type"), MediaMultipart) && c.Operation.MaxMultipart > 0:
			return params(ec)
		}
		return whole(ec)
	}
}

// bind checks a decoded value against a schema of the contract and stores it in dst. base is put before the pointers of faults.
func (v *Validator) bind(schema string, value any, base string, dst any) error {
	if err := v.checkValue(schema, value, base); err != nil {
		return err
	}
	if runtime.BindJSONValue(value, dst) != nil {
		return Fail("invalid_request")
	}
	return nil
}

// prefixPointers puts base before the pointers of a problem.
func prefixPointers(err error, base string) error {
	e := AsError(err)
	for i := range e.Fields {
		e.Fields[i].Pointer = base + e.Fields[i].Pointer
	}
	return e
}

// checkValue checks a decoded value against a schema of the contract.
func (v *Validator) checkValue(schema string, value any, base string) error {
	err := v.doc.Components.Schemas[schema].Value.VisitJSON(value, SchemaOptions()...)
	if err == nil {
		return nil
	}
	return prefixPointers(convertValidatorError(err), base)
}

// decodeObject decodes one JSON object of at most limit values; numbers stay as they were written.
func decodeObject(b []byte, limit int) (any, error) {
	if err := checkObject(b, limit); err != nil {
		return nil, err
	}
	d := json.NewDecoder(bytes.NewReader(b))
	d.UseNumber()
	var value any
	if err := d.Decode(&value); err != nil {
		return nil, Fail("malformed_json")
	}
	return value, nil
}

// convertValidatorError converts the validator's errors. An unknown one becomes a plain 400 without details.
func convertValidatorError(err error) *Error {
	e := Fail("invalid_request")
	collectProblems(e, err, "")
	e.Fields = e.Fields[:min(len(e.Fields), MaxFieldProblems)]
	return e
}

func collectProblems(e *Error, err error, parameter string) {
	if err == nil || len(e.Fields) > MaxFieldProblems {
		return
	}
	// The concrete types are looked at one by one: errors.As would jump over a list to its first element.
	switch x := err.(type) {
	case openapi3.MultiError:
		for _, one := range x {
			collectProblems(e, one, parameter)
		}
	case *openapi3filter.RequestError:
		addRequestProblem(e, x)
	case *openapi3.SchemaError:
		e.Fields = append(e.Fields, convertSchemaError(x, parameter))
	default:
		collectProblems(e, errors.Unwrap(err), parameter)
	}
}

func addRequestProblem(e *Error, x *openapi3filter.RequestError) {
	var parse *openapi3filter.ParseError
	switch {
	case x.Parameter != nil && errors.Is(x.Err, openapi3filter.ErrInvalidRequired):
		e.Fields = append(e.Fields, client.FieldProblem{
			Parameter: x.Parameter.Name, Code: "required", Detail: "this parameter is required",
		})
	case x.Parameter != nil && (errors.As(x.Err, &parse) || errors.Is(x.Err, openapi3filter.ErrInvalidEmptyValue)):
		e.Fields = append(e.Fields,
			client.FieldProblem{Parameter: x.Parameter.Name, Code: "malformed", Detail: "not a value of this parameter's type"})
	case x.Parameter != nil:
		collectProblems(e, x.Err, x.Parameter.Name)
	case errors.Is(x.Err, openapi3filter.ErrInvalidRequired):
		e.Code = "body_missing"
	case errors.As(x.Err, &parse):
		e.Code = "malformed_json"
	default:
		collectProblems(e, x.Err, "")
	}
}

// unsupportedProperty is the checker's text about a field that the contract doesn't have, if the field is named like one of the
// contract's.
var unsupportedProperty = lazyregexp.New(`^property "([a-z_]{1,40})" is unsupported$`)

// convertSchemaError names the field by the contract's own names and the rule. An unknown field that isn't named like one of the
// contract's is told by the object that holds it, since its name may be anything; the body itself has the pointer "".
func convertSchemaError(x *openapi3.SchemaError, parameter string) client.FieldProblem {
	f := client.FieldProblem{Parameter: parameter}
	if path := x.JSONPointer(); parameter == "" {
		for _, p := range path {
			f.Pointer += "/" + strings.NewReplacer("~", "~0", "/", "~1").Replace(p)
		}
	}
	if m := unsupportedProperty.FindStringSubmatch(x.Reason); m != nil && x.SchemaField == "properties" {
		f.Pointer += "/" + m[1]
	}
	f.Code, f.Detail = describeRule(x)
	return f
}

func describeRule(x *openapi3.SchemaError) (code, detail string) {
	switch x.SchemaField {
	case "required":
		return "required", "this field is required"
	case "properties":
		return "unknown_field", "an unknown field; allowed here: " + joinNames(slices.Sorted(maps.Keys(x.Schema.Properties)))
	case "enum":
		return "unknown_value", "allowed here: " + joinNames(enumValues(x.Schema))
	case "type", "nullable":
		return "wrong_type", "the JSON type must be " + strings.Join(x.Schema.Type.Slice(), " or ")
	case "format", "pattern":
		return "malformed", describeForm(x.Schema)
	case "minLength", "minItems", "minProperties":
		return "too_short", describeSize("at least", x.SchemaField, max(x.Schema.MinLength, x.Schema.MinItems, x.Schema.MinProps))
	case "maxLength", "maxItems", "maxProperties":
		limit := cmp.Or(x.Schema.MaxLength, x.Schema.MaxItems, x.Schema.MaxProps, new(uint64))
		return "too_long", describeSize("at most", x.SchemaField, *limit)
	case "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf":
		return "out_of_range", describeRange(x.Schema)
	}
	return "invalid", "not as the contract says"
}

// enumValues lists the values that the contract allows; null is told as null.
func enumValues(s *openapi3.Schema) []string {
	out := make([]string, len(s.Enum))
	for i, v := range s.Enum {
		if v == nil {
			v = "null"
		}
		out[i] = fmt.Sprint(v)
	}
	return out
}

// formWords says in words what the contract's formats and usual patterns ask for.
var formWords = map[string]string{
	"date-time":    "write a date with its time, such as 2028-12-26T23:59:59Z",
	"date":         "write the date as YYYY-MM-DD, such as 2028-12-26",
	"byte":         "encode the bytes in base64",
	`\S`:           "write more than spaces",
	`^[A-Z]{1,3}$`: "write the country's ISO 3166-1 alpha-3 or ICAO code in capitals, such as SEN",
	`^https://`:    "give an address that begins with https://",

	`^[0-9]{4}(-[0-9]{2}(-[0-9]{2})?)?$`: "write the date with the year first: 1984-03-17, 1984-03 or 1984",
	`^[0-9]{4}-(0[1-9]|1[0-2])$`:         "write the month as YYYY-MM, such as 2026-11",
	`^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$`:  "use at most 64 letters A to Z, digits, dots, hyphens and underscores",
}

// describeForm says how a text must be written.
func describeForm(s *openapi3.Schema) string {
	if words := formWords[s.Format+s.Pattern]; words != "" {
		return words
	}
	if s.Pattern == "" {
		return "write a value of the format " + s.Format
	}
	if strings.HasPrefix(s.Pattern, "^[A-Z]{1,3}-[0-9a-f]{8}") {
		return "give the whole id, which is a country's code and a UUID"
	}
	return "write a text that matches " + s.Pattern
}

// describeSize explains a limit on the length of a text, a list or an object. rule is the contract's keyword.
func describeSize(bound, rule string, limit uint64) string {
	unit := map[string]string{"Length": "characters", "Items": "items", "Properties": "fields"}[rule[len("min"):]]
	return fmt.Sprintf("give %s %d %s", bound, limit, unit)
}

// describeRange says which numbers are allowed.
func describeRange(s *openapi3.Schema) string {
	words := "give a number"
	if s.Min != nil {
		words += fmt.Sprintf(" from %v", *s.Min)
	}
	if s.Max != nil {
		words += fmt.Sprintf(" up to %v", *s.Max)
	}
	return words
}

// BindPatch merges a patch into a JSON object, checks the result against a schema of the contract and decodes it into dst.
func (v *Validator) BindPatch(schema string, object []byte, patch map[string]any, dst any) error {
	value, err := decodeObject(object, MaxValues)
	if err != nil {
		return err
	}
	return v.bind(schema, mergePatch(value, patch), "", dst)
}

// mergePatch is RFC 7396 §2. Neither argument is used afterwards.
func mergePatch(target, patch any) any {
	p, ok := patch.(map[string]any)
	if !ok {
		return patch
	}
	t, ok := target.(map[string]any)
	if !ok {
		t = map[string]any{}
	}
	for k, v := range p {
		if v == nil {
			delete(t, k)
		} else {
			t[k] = mergePatch(t[k], v)
		}
	}
	return t
}
