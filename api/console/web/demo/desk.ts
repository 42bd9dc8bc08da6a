// Works the console's real desk, as an officer's hands would.
import { readPhoto } from './server'
import type { Search } from './steps'

/** Waits until the framed page has an element. It gives up when the frame is removed. */
async function find<T extends Element>(frame: HTMLIFrameElement, selector: string): Promise<T> {
  while (frame.isConnected) {
    const found = frame.contentDocument?.querySelector<T>(selector)
    if (found) return found
    await new Promise((resume) => setTimeout(resume, 50))
  }
  throw new DOMException('the screen was left', 'AbortError')
}

async function addPhoto(frame: HTMLIFrameElement, photo: Blob): Promise<void> {
  // The console takes only a file of its own window for one.
  const { DataTransfer, File } = frame.contentWindow as Window & typeof globalThis
  const chosen = new DataTransfer()
  chosen.items.add(new File([photo], 'traveller.jpg', { type: photo.type }))
  const input = await find<HTMLInputElement>(frame, '.probe input[type=file]')
  input.files = chosen.files
  input.dispatchEvent(new Event('change', { bubbles: true }))
  await find(frame, '.probe .thumbnail')
}

/** Takes the photo, types the traveller's data and searches. */
export async function searchAtDesk(frame: HTMLIFrameElement, { typed, photo }: Search, hasPortraits: boolean): Promise<void> {
  const form = await find<HTMLFormElement>(frame, '.probe')
  if (photo && hasPortraits) await addPhoto(frame, await readPhoto(photo))
  for (const [id, text] of Object.entries(typed)) {
    const field = await find<HTMLInputElement>(frame, `#${id}`)
    field.value = text
    field.dispatchEvent(new Event('input', { bubbles: true }))
  }
  form.requestSubmit()
}

/** Keeps the console from reporting the lead of the last screen as skipped: the demonstration has left it, and no officer. */
export function forgetOpenLeads(): void {
  for (const key of Object.keys(localStorage).filter((one) => /^(open|skip):/.test(one))) localStorage.removeItem(key)
}
