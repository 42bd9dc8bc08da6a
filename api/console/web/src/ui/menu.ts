import type { IconNode } from 'lucide'

/** One act of a menu. cost says what it changes, before anybody chooses it. */
export type MenuItem = { label: string; icon: IconNode; cost?: string; run: () => void }
