"""Writes glyphs.png. Needs Debian's fonts-ocr-b and python3-pil."""
from PIL import Image, ImageDraw, ImageFont

FONT = "/usr/share/fonts/opentype/ocr-b/OCRB.otf"
CHARACTERS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ<"
PITCH, HEIGHT = 128, 192

font = ImageFont.truetype(FONT, round(1000 * PITCH / ImageFont.truetype(FONT, 1000).getlength("0")))
_, top, _, bottom = font.getbbox("0")
sheet = Image.new("L", (PITCH * len(CHARACTERS), HEIGHT))
for i, character in enumerate(CHARACTERS):
    ImageDraw.Draw(sheet).text((i * PITCH, (HEIGHT - top - bottom) // 2), character, fill=255, font=font)
sheet.save("glyphs.png", optimize=True)
