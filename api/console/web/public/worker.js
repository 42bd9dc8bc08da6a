// Keeps the console's own files on the device, so that it opens while the node or the link
// is away. What the node says of people goes past it: nothing below /v1 is ever kept.
const shelf = 'console'
const own = /"(\/(?:assets\/[^"]+|icon\.svg))"/g
const patience = 4000

/** Keeps a page with the files that it names; those of an earlier release go. */
async function keep(page) {
  const cache = await caches.open(shelf)
  const text = await page.clone().text()
  if (text === (await (await cache.match('/'))?.text())) return
  const files = [...new Set([...text.matchAll(own)].map((m) => m[1]))]
  await cache.addAll(files)
  await cache.put('/', page)
  for (const kept of await cache.keys()) {
    const { pathname } = new URL(kept.url)
    if (pathname !== '/' && !files.includes(pathname)) await cache.delete(kept)
  }
}

/** The page as the node has it now, else as it was kept. */
async function open(event) {
  const call = new AbortController()
  setTimeout(() => call.abort(), patience)
  try {
    const page = await fetch('/', { cache: 'no-cache', signal: call.signal })
    if (page.ok) event.waitUntil(keep(page.clone()))
    return page
  } catch {
    return (await caches.match('/')) ?? Response.error()
  }
}

/** A file whose name changes with its content. */
async function file(request) {
  const cache = await caches.open(shelf)
  const kept = await cache.match(request)
  if (kept) return kept
  const got = await fetch(request)
  if (got.ok) await cache.put(request, got.clone())
  return got
}

addEventListener('install', (event) => event.waitUntil(fetch('/', { cache: 'no-cache' }).then(keep).then(() => skipWaiting())))
addEventListener('activate', (event) => event.waitUntil(clients.claim()))
addEventListener('fetch', (event) => {
  const { origin, pathname } = new URL(event.request.url)
  if (origin !== location.origin || event.request.method !== 'GET') return
  if (event.request.mode === 'navigate' && pathname === '/') event.respondWith(open(event))
  else if (pathname.startsWith('/assets/') || pathname === '/icon.svg') event.respondWith(file(event.request))
})
