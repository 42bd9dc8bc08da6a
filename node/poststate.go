package node

import (
	"vigie/node/search"
	"vigie/watchlist"
)

// freeStep is the step, in percent, to which a post rounds its free disk space down.
const freeStep = 5

// describeChecks returns the part of a state that a post and its home must have in common.
func (n *Node) describeChecks() watchlist.PostState {
	first := n.Galleries.First
	state := watchlist.PostState{
		Model: first.Model(), Calibration: first.Status().Used,
		Setup: watchlist.PostSetup{Reported: true, Detector: n.Faces.Detector(), HasPasskeys: n.Settings().SignIn.HasPasskeys()},
	}
	if second := n.Galleries.Second; second != nil {
		state.SecondModel = second.Model()
		state.Setup.SecondCalibration = second.Status().Used
	}
	return state
}

// describePost returns what this node tells its home if it is an edge post. The figures are coarse, because each change is sent.
func (n *Node) describePost() watchlist.PostState {
	disk, first := n.Cluster.Disk.Status(), n.Galleries.First
	free := uint8(min(100, 100*disk.Free/max(disk.Size, 1)))
	state := n.describeChecks()
	state.Release = n.Version
	state.Disk = disk.State.String()
	state.DiskFreePercent = free - free%freeStep
	state.Unsent = uint32(n.Records.Backlog.Count()) + uint32(n.Trails.Uplink.CountOverdue())
	state.Provisional = uint32(len(n.Provisional.All()))
	state.Setup.LacksAddress = n.Config.Listen.FindMissing() != ""
	state.ModelsBehind = lacksCalibration(first) || first.Stats().Skipped > 0
	if second := n.Galleries.Second; second != nil {
		state.ModelsBehind = state.ModelsBehind || lacksCalibration(second)
	}
	return state
}

func lacksCalibration(m *search.Manager) bool {
	status := m.Status()
	return status.Used != status.InForce
}
