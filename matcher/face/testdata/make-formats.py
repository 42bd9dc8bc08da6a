#!/usr/bin/python3
"""Writes the files of formats/. Run it in this folder, with Debian's python3-pil, libheif-examples, libavif-bin,
libtiff-tools, libopenjp2-tools, libjpeg-turbo-progs, qpdf and jbig2 (Debian 13).

Each file shows the same card when a viewer displays it: the drawn face, 3 wide to 4 high, with a red, a green, a blue and
a yellow corner in reading order. Files in large/ are gzipped, and those in refused/ must not be read."""
import base64, gzip, io, os, struct, subprocess, sys, tempfile, zlib
from PIL import Image, ImageDraw

FACE = Image.open(sys.argv[1] if len(sys.argv) > 1 else 'specimen-lossless.webp').convert('RGB')
OUT = sys.argv[2] if len(sys.argv) > 2 else 'formats'
TEMP = tempfile.TemporaryDirectory()
T = Image.Transpose


def card(width=384):
    height, corner = width * 4 // 3, width // 8
    im = Image.new('RGB', (width, height), (200, 200, 200))
    side = min(width * 5 // 6, 1600)
    im.paste(FACE.resize((side, side), Image.BICUBIC), ((width - side) // 2, (height - side) // 2))
    for i, colour in enumerate([(220, 30, 30), (30, 180, 30), (30, 30, 220), (230, 220, 40)]):
        x, y = i % 2 * (width - corner), i // 2 * (height - corner)
        ImageDraw.Draw(im).rectangle([x, y, x + corner - 1, y + corner - 1], colour)
    return im


def see_through(im):
    """Hides a black bar under transparency, at the middle of the left edge."""
    im = im.convert('RGBA')
    ImageDraw.Draw(im).rectangle([0, im.height * 2 // 5, im.width // 10, im.height * 3 // 5], (0, 0, 0, 0))
    return im


def write(name, data):
    if name.startswith('large/'):
        name, data = name + '.gz', gzip.compress(data, mtime=0)
    os.makedirs(os.path.dirname(f'{OUT}/{name}'), exist_ok=True)
    open(f'{OUT}/{name}', 'wb').write(data)


def encode(im, kind, **options):
    out = io.BytesIO()
    im.save(out, kind, **options)
    return out.getvalue()


def run(command, data, source, target):
    source, target = f'{TEMP.name}/in.{source}', f'{TEMP.name}/out.{target}'
    open(source, 'wb').write(data)
    subprocess.run([word.strip('"') for word in command.format(source, target).split()], check=True, stdout=subprocess.DEVNULL)
    return open(target, 'rb').read()


def png(im, deep=False, interlaced=False):
    """Pillow writes neither colours of 16 bits nor passes."""
    chunk = lambda kind, data: struct.pack('>I', len(data)) + kind + data + struct.pack('>I', zlib.crc32(kind + data))
    passes = [(0, 0, 8, 8), (4, 0, 8, 8), (0, 4, 4, 8), (2, 0, 4, 4), (0, 2, 2, 4), (1, 0, 2, 2), (0, 1, 1, 2)]
    n, raw, lines = len(im.mode), im.tobytes(), []
    for x, top, across, down in passes if interlaced else [(0, 0, 1, 1)]:
        for y in range(top, im.height, down):
            row, copies = raw[n * im.width * y:n * im.width * (y + 1)], 1 + deep
            line = bytearray(len(range(x, im.width, across)) * n * copies)
            for c in range(n * copies):
                line[c::n * copies] = row[n * x + c // copies::n * across]
            lines.append(b'\0' + line)
    head = struct.pack('>IIBBBBB', *im.size, 8 << deep, {1: 0, 3: 2, 4: 6}[n], 0, 0, interlaced)
    return b'\x89PNG\r\n\x1a\n' + chunk(b'IHDR', head) + chunk(b'IDAT', zlib.compress(b''.join(lines))) + chunk(b'IEND', b'')


def heic(im, options='', deep=False):
    return run(f'heif-enc -q 50 -p preset=ultrafast {options} {{}} -o {{}}', png(im, deep), 'png', 'heic')


def avif(im, options=''):
    return run(f'avifenc -s 10 --min 20 --max 24 {options} {{}} {{}}', png(im), 'png', 'avif')


def box(kind, *parts):
    return struct.pack('>I', 8 + sum(map(len, parts))) + kind.encode() + b''.join(parts)


def phone_heic(im, tile, transforms=(), exif=1, coded={}):
    """A grid of hidden tiles with EXIF metadata, as iPhones write it. Equal tiles share their bytes."""
    cut = lambda file, kind: (lambda at: file[at:at + struct.unpack('>I', file[at:at + 4])[0]])(file.index(kind) - 4)
    columns, lines = -(-im.width // tile), -(-im.height // tile)
    data, places, extents, zero = b'', {}, [], bytes(4)
    for i in range(columns * lines):
        part = im.crop((i % columns * tile, i // columns * tile, (i % columns + 1) * tile, (i // columns + 1) * tile))
        key = part.tobytes()
        if key not in coded:
            coded[key] = heic(part)
        if key not in places:
            stream = cut(coded[key], b'mdat')[8:]
            places[key], data = (len(data), len(stream)), data + stream
        extents.append(places[key])
    tags = Image.Exif()
    tags[0x0112], tags[0x010f] = exif, 'SECRET-MAKER'
    for extra in struct.pack('>BBBBHH', 0, 0, lines - 1, columns - 1, *im.size), struct.pack('>I', 6) + tags.tobytes():
        extents.append((len(data), len(extra)))
        data += extra
    n = columns * lines
    grid, kinds = n + 1, [b'hvc1'] * n + [b'grid', b'Exif']
    ispe = lambda *size: box('ispe', zero, struct.pack('>II', *size))
    properties = [cut(coded[key], b'hvcC'), ispe(tile, tile), ispe(*im.size)] + [box(kind, value) for kind, value in transforms]
    of_grid = bytes([3] + [0x84 + i for i in range(len(transforms))])
    head = lambda start: box('ftyp', b'heic', zero, b'mif1heic') + box(
        'meta', zero, box('hdlr', zero, zero, b'pict', bytes(13)), box('pitm', zero, struct.pack('>H', grid)),
        box('iinf', zero, struct.pack('>H', n + 2),
            *[box('infe', struct.pack('>IHH', 2 << 24 | (kind != b'grid'), i + 1, 0), kind, b'\0') for i, kind in enumerate(kinds)]),
        box('iref', zero, box('dimg', struct.pack(f'>{n + 2}H', grid, n, *range(1, grid))),
            box('cdsc', struct.pack('>3H', n + 2, 1, grid))),
        box('iprp', box('ipco', *properties), box('ipma', zero, struct.pack('>I', grid),
            *[struct.pack('>H3B', i, 2, 0x81, 2) for i in range(1, grid)], struct.pack('>HB', grid, len(of_grid)), of_grid)),
        box('iloc', zero, struct.pack('>HH', 0x4400, n + 2),
            *[struct.pack('>HHHII', i + 1, 0, 1, start + at, size) for i, (at, size) in enumerate(extents)]))
    return head(len(head(0)) + 8) + box('mdat', data)


def picture(im, kind):
    """Gives the dictionary and the data of a picture in a PDF."""
    if kind == 'CCITTFax':
        file = encode(im.convert('L').point(lambda v: 255 * (v > 160)).convert('1'), 'TIFF', compression='group4', strip_size=1 << 30)
        tags = Image.open(io.BytesIO(file)).tag_v2
        colours = f'/DeviceGray/BitsPerComponent 1/DecodeParms<</K -1/Columns {im.width}/BlackIs1 true>>'
        data = file[tags[273][0]:][:tags[279][0]]
    else:
        colours = '/DeviceRGB/BitsPerComponent 8'
        data = {'DCT': lambda: encode(im, 'JPEG'), 'Flate': lambda: zlib.compress(im.tobytes()), 'JPX': lambda: jp2(im)}[kind]()
    return f'/Subtype/Image/Width {im.width}/Height {im.height}/Filter/{kind}Decode/ColorSpace{colours}', data


def pdf(*pages, kind='DCT', strips=1, rotate=0, margin=0, custom=None, catalog='', resources=''):
    """A page is a picture, or None for one of text. custom adds objects, and gives a page's entries, names and drawing."""
    objects, kids = [f'<</Type/Catalog/Pages 2 0 R{catalog}>>'.encode(), b''], []
    def add(entries, data=None):
        stream = f'<<{entries}/Length {len(data or "")}>>stream\n'.encode() + (data or b'') + b'\nendstream'
        objects.append(stream if data else f'<<{entries}>>'.encode())
        return f'{len(objects)} 0 R'
    for im in pages:
        (width, height), names, drawing = im.size if im else (600, 800), '', 'BT /F 12 Tf 9 9 Td (Specimen) Tj ET '
        for i in range(strips if im and not custom else 0):
            top, bottom = height * i // strips, height * (i + 1) // strips
            names += f'/I{i} ' + add(*picture(im.crop((0, top, width, bottom)), kind))
            place = [width, 0, 0, bottom - top, margin, margin + height - bottom]
            drawing += f'q {" ".join(f"{v * .24:.2f}" for v in place)} cm /I{i} Do Q '
        entries, names, drawing = custom(add) if custom else ('', names, drawing)
        size = f'{(width + 2 * margin) * .24:.2f} {(height + 2 * margin) * .24:.2f}'
        kids.append(add(f'/Type/Page/Parent 2 0 R/MediaBox[0 0 {size}]/Rotate {rotate}{entries}'
                        f'/Contents {add("", drawing.encode("latin1"))}'
                        f'/Resources<<{resources}/XObject<<{names}>>/Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>'))
    objects[1] = f'<</Type/Pages/Count {len(kids)}/Kids[{" ".join(kids)}]>>'.encode()
    file, table = b'%PDF-1.5\n', f'xref\n0 {len(objects) + 1}\n0000000000 65535 f \n'
    for i, o in enumerate(objects):
        table += f'{len(file):010} 00000 n \n'
        file += b'%d 0 obj\n%s\nendobj\n' % (i + 1, o)
    return file + f'{table}trailer<</Size {len(objects) + 1}/Root 1 0 R>>\nstartxref\n{len(file)}\n%%EOF\n'.encode()


def jp2(im):
    return run('opj_compress -q 42 -i {} -o {}', encode(im, 'PPM'), 'ppm', 'jp2')


def jbig2(add, im, entries):
    """Adds a picture that jbig2enc has coded with a dictionary of symbols, as scanners do."""
    im.save(f'{TEMP.name}/in.png')
    subprocess.run(['jbig2', '-s', '-p', '-b', f'{TEMP.name}/out', f'{TEMP.name}/in.png'], check=True)
    symbols, page = (open(f'{TEMP.name}/out.{part}', 'rb').read() for part in ('sym', '0000'))
    return add(f'/Subtype/Image/Width {im.width}/Height {im.height}/Filter/JBIG2Decode'
               f'/DecodeParms<</JBIG2Globals {add("", symbols)}>>{entries}', page)


def tiff(im, options, **tags):
    return run(f'tiffcp {options} {{}} {{}}', encode(im, 'TIFF', **tags), 'tif', 'tif')


c = card()
left, right = c.transpose(T.ROTATE_90), c.transpose(T.ROTATE_270)
write('plain.heic', heic(c))
write('odd-size.heic', heic(card(387)))
write('10-bit.heic', heic(c, '-b 10', deep=True))
write('alpha.heic', heic(see_through(c)))
write('grey.heic', heic(c.convert('L')))
write('grey-10-bit.heic', heic(c.convert('L'), '-b 10', deep=True))
write('tiles-irot-exif.heic', phone_heic(left, 256, [('irot', b'\3')], exif=6))
write('tiles-irot-imir.heic', phone_heic(c.transpose(T.TRANSPOSE), 256, [('irot', b'\1'), ('imir', b'\0')], exif=5))
write('tiles-stale-exif.heic', phone_heic(c, 256, exif=6))
write('10-bit-709-limited.avif', avif(c, '-d 10 -y 420 -r limited --cicp 1/1/1'))
write('grey.avif', avif(c, '-y 400'))
write('tiles-alpha.avif', avif(see_through(c), '--grid 2x2'))
write('irot.avif', avif(right, '--irot 1'))
write('imir.avif', avif(c.transpose(T.FLIP_LEFT_RIGHT), '--imir 1'))
write('crop.avif', avif(c.crop((-64, -32, 400, 600)), '--crop 64,32,384,512'))
for kind in 'DCT', 'Flate', 'JPX':
    write(f'{kind.lower()}.pdf', pdf(c, kind=kind))
write('grey-fax.pdf', pdf(c, kind='CCITTFax'))
write('strips.pdf', pdf(c, strips=5))
write('rotate-90.pdf', pdf(left, rotate=90, margin=900))
write('rotate-180.pdf', pdf(c.transpose(T.ROTATE_180), rotate=180))
write('second-page.pdf', pdf(None, c, None))
write('restricted.pdf', run('qpdf --object-streams=generate --encrypt "" owner 256 --print=none -- {} {}', pdf(c), 'pdf', 'pdf'))
whole, image = 'q 92.16 0 0 122.88 0 0 cm %s Q ', '/Subtype/Image/Width 384/Height 512'
raw = lambda im, entries: (f'{image}/Filter/FlateDecode{entries}', zlib.compress(im.tobytes()))
grey, few, black = '/BitsPerComponent 8/ColorSpace/DeviceGray', c.quantize(16, dither=0), Image.new('RGB', c.size)
indexed = f'/BitsPerComponent 8/ColorSpace[/Indexed/DeviceRGB 16<{bytes(few.getpalette()[:48]).hex()}000000>]'
keyed, opacity = Image.frombytes('L', c.size, few.tobytes()), see_through(c).getchannel('A')
keyed.paste(16, opacity.point(lambda v: 255 - v))
idat = (lambda file: file[file.index(b'IDAT') + 4:-16])(encode(c, 'PNG', optimize=True))
form = lambda add: add(f'/Subtype/Form/BBox[0 0 1 1]/Matrix[0 -1 1 0 0 1]/Resources<</XObject<</J {add(*picture(left, "DCT"))}>>>>',
                       b'/J Do')
one = lambda make: lambda add: ('', '/I ' + make(add), whole % '/I Do')
for name, custom in {
    'predictor': one(lambda add: add(f'{image}/Filter/FlateDecode/DecodeParms<</Predictor 15/Colors 3/Columns 384>>'
                                     f'/BitsPerComponent 8/ColorSpace[/ICCBased {add("/N 3", b" ")}]', idat)),
    'cmyk': one(lambda add: add(f'{image}/Filter/DCTDecode/BitsPerComponent 8/ColorSpace/DeviceCMYK/Decode[1 0 1 0 1 0 1 0]',
                                encode(c.convert('CMYK'), 'JPEG'))),
    'soft-alpha': one(lambda add: add(*(lambda d, data: (f'{d}/SMask {add(*raw(opacity, grey))}', data))(*picture(c, 'DCT')))),
    'keyed-alpha': one(lambda add: add(*raw(keyed, indexed + '/Mask[16 16]'))),
    'stencil-alpha': lambda add: ('', f'/I {add(*picture(c, "DCT"))}/M {add(*raw(opacity.convert("1"), "/ImageMask true"))}',
                                  whole % '/I Do 1 g /M Do'),
    'clipped-form': lambda add: ('', f'/F {form(add)}/B {add(*picture(black, "Flate"))}',
                                 '% a (comment\nBT [(/B Do \\) Q)] TJ ET ' + whole % '/F Do 2 2 1 1 re W n /B Do'),
    'annotation': lambda add: (f'/Annots[<</Subtype/Stamp/Rect[0 0 92.16 122.88]/AP<</N {form(add)}>>>>]', '', ' '),
    'inline': lambda add: ('', '', whole % f'BI /W 384/H 512/BPC 8/CS/RGB/F[/A85/DCT] ID '
                                           f'{base64.a85encode(encode(c, "JPEG")).decode()}~> EI'),
}.items():
    write(f'{name}.pdf', pdf(c, custom=custom))
bilevel, one_bit = c.convert('L').point(lambda v: 255 * (v > 160)).convert('1'), '/BitsPerComponent 1/ColorSpace/DeviceGray'
lab = c.convert('LAB')
fax, dct = tiff(bilevel, '-c g3:2d -r 512'), lambda add: add(*picture(c, 'DCT'))
tags, white = Image.open(io.BytesIO(fax)).tag_v2, Image.new('RGB', (96, 128), 'white')
extend = lambda add, im, entries: add(picture(im, 'DCT')[0] + entries, picture(im, 'DCT')[1])
for name, custom in {
    'grey-fax-jbig2': one(lambda add: jbig2(add, bilevel, one_bit)),
    'grey-fax-2d': one(lambda add: add(f'{image}{one_bit}/Filter/CCITTFaxDecode/DecodeParms<</K 4/Columns 384/BlackIs1 true>>',
                                       fax[tags[273][0]:][:tags[279][0]])),
    # A scanner's compact mode: a background, and a coarse foreground through a mask in JBIG2.
    'compact-alpha': lambda add: (
        '', f'/I {dct(add)}/F ' + extend(add, white, '/Mask ' + jbig2(add, opacity.convert('1'), '/ImageMask true')), whole % '/I Do /F Do'),
    'lab': one(lambda add: add(*raw(Image.merge('RGB', lab.split()),
                                    '/BitsPerComponent 8/ColorSpace[/Lab<</WhitePoint[.9642 1 .8249]/Range[-128 127 -128 127]>>]'))),
    'inks': one(lambda add: add(*raw(c, '/BitsPerComponent 8/ColorSpace[/DeviceN[/A/B/C]/DeviceRGB %s]'
                                     % add('/FunctionType 4/Domain[0 1 0 1 0 1]/Range[0 1 0 1 0 1]', b'{ }')))),
}.items():
    write(f'{name}.pdf', pdf(c, custom=custom))
write('blend.pdf', pdf(c, resources='/ExtGState<</G<</BM/Multiply>>>>',
                       custom=lambda add: ('', f'/I {dct(add)}/W {extend(add, white, "")}', whole % '/I Do /G gs /W Do')))
write('hidden-layer.pdf', pdf(c, catalog='/OCProperties<</OCGs[3 0 R]/D<</OFF[3 0 R]>>>>', custom=lambda add: (
    '', f'/B {extend(add, black, "/OC " + add("/Type/OCG/Name(a)"))}/I {dct(add)}', whole % '/I Do /B Do')))
write('pattern.pdf', pdf(c, resources='/Pattern<</P 4 0 R>>', custom=lambda add: ('', '/P ' + add(
    f'/PatternType 1/PaintType 1/TilingType 1/BBox[0 0 93 123]/XStep 93/YStep 123/Resources<</XObject<</I {dct(add)}>>>>',
    (whole % '/I Do').encode()), '/Pattern cs /P scn 0 0 92.16 122.88 re f')))
write('crop-270.pdf', pdf(right, rotate=270, margin=300, custom=lambda add: (
    '/CropBox[20 50 999 200]', '/I ' + extend(add, right, ''), '122.88 0 0 92.16 72 72 cm /I Do')))
write('refused/jbig2.pdf', pdf(c, custom=one(lambda add: add(f'{image}/Filter/JBIG2Decode/ImageMask true', b' '))))
write('refused/half-jpeg.pdf', pdf(c, custom=one(lambda add: add(picture(c, 'DCT')[0], encode(c, 'JPEG')[:4000]))))
write('pages/one-face.pdf', pdf(black.resize((600, 40)), None, c, c.crop((0, 0, 384, 90))))
write('planes-lzw.tif', tiff(c, '-B -c lzw:2 -p separate -r 100'))
write('palette-runs.tif', encode(few, 'TIFF', compression='packbits'))
write('cmyk-zstd.tif', tiff(c.convert('CMYK'), '-c zstd'))
write('rgb-jpeg-tiles.tif', tiff(c, '-c jpeg:r -t'))
write('grey-fax.tif', tiff(c.convert('L').point(lambda v: 255 * (v > 160)).convert('1'), '-c g4 -f lsb2msb'))
write('grey-fax-2d.tif', fax)
write('grey-fax-jbig.tif', tiff(bilevel, '-c jbig -r 512'))
for coding in 'lzma', 'webp', 'lerc':
    write(f'{coding}.tif', tiff(c, f'-c {coding} -r 512'))
write('ycbcr.tif', encode(c.convert('YCbCr'), 'TIFF', compression='tiff_adobe_deflate'))
grey_lab = Image.merge('LAB', [c.convert('L').convert('RGB').convert('LAB').getchannel(0), *[Image.new('L', c.size, 128)] * 2])
write('grey-lab.tif', tiff(grey_lab, '-c zip', tiffinfo={318: (.3127, .329)}))  # The white point is that of sRGB.
write('refused/float.tif', encode(Image.new('F', (64, 64)), 'TIFF', compression='tiff_adobe_deflate'))
write('jpeg.tif', tiff(c, '-c jpeg -r 64'))
write('tiles-alpha.tif', tiff(see_through(c), '-c zip -t'))
write('turned.tif', encode(left, 'TIFF', compression='tiff_adobe_deflate', tiffinfo={274: 6}))
write('plain.jp2', jp2(c))
write('plain.gif', encode(c, 'GIF'))
write('refused/password.pdf', run('qpdf --encrypt user owner 256 -- {} {}', pdf(c), 'pdf', 'pdf'))
write('refused/two-scans.pdf', pdf(c, c))
write('refused/text.pdf', pdf(None))
write('refused/51-pages.pdf', run('qpdf --object-streams=generate {} {}', pdf(c, *[None] * 50), 'pdf', 'pdf'))
write('refused/two-pages.tif', encode(c, 'TIFF', compression='jpeg', save_all=True, append_images=[c]))

for name, width in ('12mp', 3024), ('48mp', 6048):
    write(f'large/{name}.heic', phone_heic(card(width).transpose(T.ROTATE_90), 512, [('irot', b'\3')], exif=6))
write('large/300dpi-jpx.pdf', pdf(card(2550), kind='JPX'))
write('large/600dpi.pdf', pdf(card(5100)))
write('large/35mp.tif', tiff(card(5100), '-c zip -r 64'))
write('large/12mp.jp2', jp2(card(3024)))
write('large/48mp-interlaced-alpha.png', png(see_through(card(6000)), interlaced=True))
for name, width, sampling in ('48mp', 6000, 0), ('50mp', 6144, 2), ('108mp', 9024, 2):
    c = card(width)
    baseline = encode(c, 'JPEG', subsampling=sampling)
    write(f'large/{name}.jpg', baseline)
    write(f'large/{name}-progressive.jpg', run('jpegtran -progressive -outfile {1} {0}', baseline, 'jpg', 'jpg'))
    if name != '48mp':
        write(f'large/{name}.png', encode(c, 'PNG'))
