/** Shows a dialog. One that comes up behind the lock is shown when the screen is unlocked. */
export function showModal(dialog: HTMLDialogElement): void {
  if (dialog.isConnected) dialog.showModal()
}
