// Portraits of nobody, which stand in for the photos in the manual's pictures.

/** The listed man, the same man on another day, and somebody else. */
const listed = { skin: '#8a5a3c', shade: '#744930', wall: '#d9e2ea', shirt: '#3d5a73', width: 66, hair: 26, hasBeard: true }
const again = { ...listed, wall: '#e9e1d3', shirt: '#b0763a' }
const namesake = { skin: '#6b432c', shade: '#583522', wall: '#e9e1d3', shirt: '#4f7d62', width: 74, hair: 12, hasGlasses: true }

function drawPortrait({ skin, shade, wall, shirt, width, hair, hasBeard, hasGlasses }) {
  const dark = '#241a16'
  const glasses = `<path d="M0 162h8m0-7h40v16q0 12-12 12h-16q-12 0-12-12zm40 5h${width - 48}" fill="none" stroke="${dark}" stroke-width="3"/>`
  const half = `
    <ellipse cx="${width}" cy="176" rx="11" ry="18" fill="${shade}"/>
    <ellipse cx="27" cy="166" rx="12" ry="7" fill="#f4efe9"/><circle cx="27" cy="166" r="6" fill="${dark}"/>
    <path d="M14 149q14-7 28 0" fill="none" stroke="${dark}" stroke-width="5" stroke-linecap="round"/>
    ${hasGlasses ? glasses : ''}`
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="-160 0 320 380" width="640" height="760">
    <rect x="-160" width="320" height="380" fill="${wall}"/>
    <path d="M-150 380q4-72 80-86l40-12h60l40 12q76 14 80 86z" fill="${shirt}"/>
    <path d="M-32 230h64v56q-32 40-64 0z" fill="${shade}"/>
    <ellipse cy="${150 - hair / 2}" rx="${width + hair / 6}" ry="${66 + hair / 3}" fill="${dark}"/>
    <path d="M${-width} 160q0-58 ${width}-58t${width} 58q0 104-${width} 104t-${width}-104" fill="${skin}"/>
    ${hasBeard ? `<path d="M-64 188q8 80 64 80t64-80q-12 36-34 34q-6-14-30-14t-30 14q-22 2-34-34" fill="${dark}"/>` : ''}
    <g>${half}</g><g transform="scale(-1 1)">${half}</g>
    <path d="M-15 197q15 11 30 0" fill="none" stroke="${shade}" stroke-width="5" stroke-linecap="round"/>
    <path d="M-20 226q20-9 40 0q-20 15-40 0" fill="#9b5d4d"/>
  </svg>`
}

/** Covers each photo of a page with a drawing. A traveller's photo, unlike the list's, is in the page's own memory. */
export function drawPortraits(page, isNamesake) {
  return page.evaluate(async (drawings) => {
    const [ofList, ofTraveller] = drawings.map((svg) => URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' })))
    await Promise.all([ofList, ofTraveller].map((src) => Object.assign(new Image(), { src }).decode()))
    for (const photo of document.querySelectorAll('img:not([src$=".svg"])')) {
      const content = `url(${photo.src.startsWith('blob:') ? ofTraveller : ofList})`
      Object.assign(photo.style, { content, transform: 'none', objectFit: 'cover' })
      photo.dataset.drawn = ''
    }
  }, [listed, isNamesake ? namesake : again].map(drawPortrait))
}
