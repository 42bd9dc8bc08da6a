package list

// Reseal writes every entry anew, sealed as the journal seals now.
func (j *Provisional) Reseal() error {
	j.mu.Lock()
	defer j.mu.Unlock()
	list := j.All()
	for i := range list {
		if err := j.keep(&list[i]); err != nil {
			return err
		}
	}
	return nil
}
