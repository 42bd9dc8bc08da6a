package datadir

const (
	BuildPrefix = buildPrefix
	MovingFile  = movingFile
)

func (id *Identity) MovingNote(nodeKeyFile, clusterKeyFile string) ([]byte, error) {
	return movingNote(id.keyFiles(nodeKeyFile, clusterKeyFile))
}
