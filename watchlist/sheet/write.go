package sheet

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	_ "image/jpeg" // excelize measures the pictures that it places
	_ "image/png"

	"github.com/xuri/excelize/v2"

	"vigie/watchlist"
	"vigie/watchlist/plaintext"
)

// textFormat is the number format "@", in which a spreadsheet keeps whatever is typed as text.
const textFormat = 49

// WriteXLSX makes a small workbook in memory. Every cell is text, also one that begins like a formula. Pictures in JPEG
// and PNG stand behind their row's last cell; others are left out. Control characters are shown as U+FFFD.
func WriteXLSX(rows []Row) ([]byte, error) {
	f := excelize.NewFile()
	defer f.Close()
	name := f.GetSheetName(0)
	text, err := f.NewStyle(&excelize.Style{NumFmt: textFormat})
	errs := []error{err}
	width := 1
	for _, row := range rows {
		width = max(width, len(row.Cells))
	}
	last, _ := excelize.ColumnNumberToName(width)
	errs = append(errs, f.SetColStyle(name, "A:"+last, text), f.SetColWidth(name, "A", last, 22))
	for i, row := range rows {
		cells := watchlist.Map(row.Cells, plaintext.Neutralise)
		errs = append(errs, f.SetSheetRow(name, fmt.Sprint("A", i+1), &cells))
		for j, picture := range row.Pictures {
			size, format, err := image.DecodeConfig(bytes.NewReader(picture))
			if err != nil || format != "jpeg" && format != "png" || size.Height == 0 {
				continue
			}
			const points, pixels = 75, 96
			at, _ := excelize.CoordinatesToCellName(len(row.Cells)+j+1, i+1)
			scale := min(1, pixels/float64(size.Height))
			errs = append(errs, f.SetRowHeight(name, i+1, points), f.AddPictureFromBytes(name, at,
				&excelize.Picture{Extension: "." + format, File: picture, Format: &excelize.GraphicOptions{ScaleX: scale, ScaleY: scale}}))
		}
	}
	file, err := f.WriteToBuffer()
	if err := errors.Join(append(errs, err)...); err != nil {
		return nil, fmt.Errorf("write a workbook: %w", err)
	}
	return file.Bytes(), nil
}
