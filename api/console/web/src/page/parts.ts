// The parts of the desk's form that work only with the node's help. They are fetched together, after the form is shown.
export { default as PageReader } from './PageReader.svelte'
export { default as ZoneReading } from './ZoneReading.svelte'
