transition: nothing
