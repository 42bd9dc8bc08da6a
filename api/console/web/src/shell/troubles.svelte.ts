/** How many things are in trouble, by the address of the screen that shows them. */
export const troubles: Record<string, number> = $state({})
