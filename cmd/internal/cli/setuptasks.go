package cli

import "vigie/api/client"

// DescribeSetupTasks returns a line for each task of a node's set-up.
func DescribeSetupTasks(st *client.ClusterStatus) (lines []string) {
	for _, task := range st.SetupTasks {
		lines = append(lines, "SET-UP: "+task.En)
	}
	return lines
}
