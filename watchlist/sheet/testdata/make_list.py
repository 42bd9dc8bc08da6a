"""Writes list.xlsx and in-cell.xlsx with XlsxWriter and Pillow. LibreOffice makes list.xls and list.ods of the first."""

import datetime
import io
import subprocess
import zipfile

import xlsxwriter
from PIL import Image

photo = io.BytesIO()
halves = Image.new("RGB", (40, 10), "red")
halves.paste("blue", (20, 0, 40, 10))
halves.save(photo, "PNG", dpi=(150, 150))

plain = io.BytesIO()
with xlsxwriter.Workbook(plain) as book:
    sheet = book.add_worksheet("Liste")
    struck = book.add_format({"font_strikeout": True})
    born = datetime.date(1984, 3, 17)
    sheet.write("A1", "SPÉCIMEN محمد")
    sheet.write("B1", born, book.add_format({"num_format": "dd/mm/yyyy"}))
    sheet.merge_range("C1:C2", "K-1", struck)
    sheet.write_rich_string("A2", "Awa ", struck, "Marie ", "TEST")
    sheet.write("B2", born, book.add_format({"num_format": "mmm-yy"}))
    sheet.write_comment("A2", "arrêtée")
    sheet.insert_image("E2", "photo.png", {"image_data": photo, "x_offset": 2, "y_offset": 2})
    sheet.set_row(2, None, struck, {"hidden": True})
    sheet.write_row("A3", ["ESSAI", 1.5, -7])
    sheet.write("A4", "K12")
    sheet.write_formula("B4", "=6*7", book.add_format({"num_format": "00000"}), 42)
    old = book.add_worksheet("Ancien")
    old.write("A1", "é" * 9000 + "م")  # longer than one record of an .xls file
    old.hide()

# XlsxWriter can't crop.
with zipfile.ZipFile(plain) as source, zipfile.ZipFile("list.xlsx", "w", zipfile.ZIP_DEFLATED) as target:
    for name in source.namelist():
        target.writestr(name, source.read(name).replace(b"<a:stretch>", b'<a:srcRect l="75000"/><a:stretch>'))
for kind in "xls", "ods":
    subprocess.run(["soffice", "--headless", "--convert-to", kind, "list.xlsx"], check=True)

with xlsxwriter.Workbook("in-cell.xlsx") as book:
    sheet = book.add_worksheet()
    sheet.write_column("A1", ["TEST", "ESSAI"])
    sheet.embed_image("B2", "photo.png", {"image_data": photo})
