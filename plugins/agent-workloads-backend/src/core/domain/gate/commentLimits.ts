/** In bytes. A workload has up to 32 decisions, and must fit into etcd. */
export const MAX_COMMENT_BYTES = 1024;

/** For the comment of Send back, which can be the review of a diff. An attempt has room for one of this size. */
export const MAX_FEEDBACK_BYTES = 8 * 1024;
