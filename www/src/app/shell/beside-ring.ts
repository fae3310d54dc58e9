// What stands around the ring in every place but home. The first screen does not wait for it.

import "../../features/faults/fault-bar.js";
import "../../features/headline/headline.js";
import "../../features/raft/tools.js";
import "../../features/stage/log-grid.js";
