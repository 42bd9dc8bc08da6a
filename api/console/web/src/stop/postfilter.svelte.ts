import type { Schemas } from '../lib/api'

const storageKey = 'queue-post'

/** Returns the form in which the node compares the names of posts: without case, accents, spaces and separators. */
const foldPost = (name: string) => name.toLowerCase().normalize('NFD').replace(/[\u0300-\u036f]|[\s'’_.-]/g, '')

/** The post whose records the queue shows on this device. The queue still follows all posts, so that it can say what it hides. */
class PostFilter {
  /** The empty name stands for all posts. */
  post = $state(localStorage.getItem(storageKey) ?? '')

  choosePost(post: string) {
    this.post = post
    if (post) localStorage.setItem(storageKey, post)
    else localStorage.removeItem(storageKey)
  }

  /** Reports whether a record is shown. One that names no post may be of any post. */
  admits({ post }: Schemas['Adjudication']) {
    return !this.post || !post || foldPost(post) === foldPost(this.post)
  }

  /** Lists the chosen post and the given ones, each in the first of its spellings. */
  listChoices(posts: (string | undefined)[]): string[] {
    const names = [this.post, ...posts].flatMap((name) => name || [])
    const keys = names.map(foldPost)
    return names.filter((name, i) => keys.indexOf(foldPost(name)) === i).sort((a, b) => a.localeCompare(b))
  }
}

export const postFilter = new PostFilter()
