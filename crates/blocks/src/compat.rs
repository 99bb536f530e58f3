//! A method of release 62808117 that has another name.

use interleave_model::spec::KeyValue;
use interleave_model::types::NodeId;
use interleave_sim::protocol::{Cx, Protocol};

use crate::sessions::Requests;

impl Requests {
    #[doc(hidden)]
    #[deprecated = "use `redirect_all`"]
    pub fn send_away<P: Protocol<Service = KeyValue>>(
        &mut self,
        leader: Option<NodeId>,
        cx: &mut Cx<'_, P>,
    ) {
        self.redirect_all(leader, cx);
    }
}
