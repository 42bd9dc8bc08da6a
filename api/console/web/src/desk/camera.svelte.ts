import { cutOutFace } from '../camera/cutout'
import type { Photo } from '../camera/photo'
import type { Schemas } from '../lib/api'

/** The photos of one traveller. */
export class Camera {
  photo = $state.raw<Photo | null>(null)
  /** A photo that is being made, which takes a cheap tablet a moment. */
  coming: Promise<Photo> | null = null
  /** Why the last file that was chosen is no photo. */
  failure = $state.raw<unknown>(null)
  /** The faces found when there are several, and the one that was chosen. */
  boxes = $state.raw<Schemas['Box'][]>([])
  face = $state.raw<Schemas['Box'] | null>(null)
  /** The photo in the document, and the face in it when it has several. */
  portrait = $state.raw<Photo | null>(null)
  portraitFace: Schemas['Box'] | null = null
  portraitComing: Promise<Photo> | null = null
  /** The frame that the officer has said to show the traveller. */
  seenFrame: Photo | null = null
  private frame: Photo | null = null

  /** onchange is called before a photo or the chosen face changes. */
  constructor(private readonly onchange: () => void) {}

  /** Whether a search took the photo from the camera by itself. */
  get hasFrame() {
    return Boolean(this.photo) && this.photo === this.frame
  }

  /** Takes a photo once it is made, unless its traveller has gone by then. Rejects when it is no picture. */
  async take(photo: Promise<Photo>) {
    this.coming = photo
    const made = await photo.catch((e: unknown) => {
      if (this.coming === photo) this.coming = null
      throw e
    })
    if (this.coming !== photo) return URL.revokeObjectURL(made.url)
    this.coming = null
    // The face is cut out while the officer types or scans.
    made.cutout ??= cutOutFace(made.bytes)
    this.show(made)
  }

  /** Takes a photo that the officer did not choose. Like an answer, it goes when the name or the document is changed. */
  async takeFrame(frame: Promise<Photo>) {
    await this.take(frame)
    this.frame = await frame
  }

  /** Takes the document's photo as `take` does the traveller's. */
  async takePortrait(photo: Promise<Photo>) {
    this.portraitComing = photo
    const made = await photo
    if (this.portraitComing !== photo) return URL.revokeObjectURL(made.url)
    this.showPortrait(made)
  }

  show(photo: Photo | null) {
    this.onchange()
    if (this.photo) URL.revokeObjectURL(this.photo.url)
    this.photo = photo
    this.boxes = []
    this.face = this.failure = null
  }

  showPortrait(photo: Photo | null) {
    this.onchange()
    if (this.portrait) URL.revokeObjectURL(this.portrait.url)
    this.portrait = photo
    this.portraitComing = this.portraitFace = null
  }

  /** Takes one of several faces: what is asked of another one is given up. */
  choose(face: Schemas['Box']) {
    if (face !== this.face) this.onchange()
    this.face = face
  }

  /** Removes the traveller's photo, also one that is still being made. */
  dropPhoto() {
    this.coming = null
    this.show(null)
  }
}
