/** Leaves room to cut between the printed rows. */
export const slipStyle = `<style>
  table { width: 100%; border-collapse: collapse; font: 11pt sans-serif }
  tr { break-inside: avoid; border-bottom: 1px dashed }
  th, td { padding: 6mm 2mm; text-align: start }
  code { font-size: 12pt; white-space: nowrap }
</style>`
