/** What a colour means: go on, act or danger, look into it, free or in order, speaks for the traveller, or nothing. */
export type Tone = 'calm' | 'danger' | 'warn' | 'good' | 'favour' | 'plain'
