// Chrome has AbortSignal.timeout only from version 103.
AbortSignal.timeout ??= (milliseconds) => {
  const call = new AbortController()
  setTimeout(() => call.abort(new DOMException('signal timed out', 'TimeoutError')), milliseconds)
  return call.signal
}
